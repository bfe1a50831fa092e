#!/bin/sh
# Runs every fuzzer for one second and prints the totals in TAP format. The fuzzers are built without coverage
# instrumentation: it takes a minute to compile, and a one-second run is too short to benefit from it.
set -eu
go=${GO:-go} program="$PWD/bin/fuzz.test" passed=0 failed=0
corpora="$($go env GOCACHE)/fuzz/partita" # where go test -fuzz keeps them, so that runs add up

fuzz() {
	log=$(cd "$dir" && "$program" -test.run='^$' -test.fuzz="^$name\$" -test.fuzztime=1s -test.fuzzminimizetime=2s \
		-test.fuzzcachedir="$corpora/$dir" -test.paniconexit0 2>&1)
}

# Go sometimes reports the end of the fuzz time as a failure. A real failure always prints "Failing input".
only_timed_out() {
	case $log in *"Failing input"*) return 1 ;; *"context deadline exceeded"*) return 0 ;; *) return 1 ;; esac
}

for dir in $(git grep -l --untracked '^func Fuzz' -- '*_test.go' | sed 's,/[^/]*$,,' | sort -u); do
	$go test -c -o "$program" "./$dir"
	for name in $(cd "$dir" && "$program" -test.list='^Fuzz'); do
		if fuzz || only_timed_out; then
			passed=$((passed + 1))
			echo "ok $dir $name"
		else
			failed=$((failed + 1))
			printf '=== FAIL: %s %s\n%s\n' "$dir" "$name" "$log"
		fi
	done
done
printf '# pass %d\n# fail %d\n' $passed $failed
[ $failed = 0 ]
