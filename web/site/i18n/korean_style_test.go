package i18n

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"partita/web/site/i18n/extract"
)

// A rule forbids a pattern in Korean texts. Rules that a regular expression cannot check are in KOREAN.md.
type rule struct {
	wrong   string // a regular expression that matches the forbidden text
	write   string // what to write instead
	example string // a text that the rule must reject
}

// slot matches a placeholder such as {0}, or a reference to a capture group such as $1.
const slot = `(\{\d+\}|\$\d)`

// terms forbids synonyms, so that each concept has only one Korean term.
var terms = []rule{
	{`(^|[^브] |[^ ])룸`, "방; the page is 라이브 룸", "이 룸은"},
	{`라이브 방`, "라이브 룸", "라이브 방에만"},
	{`거절`, "거부", "거절합니다"},
	{`레플리카|사본`, "복제본; for a duplicate, 중복", "복사본 둘"},
	{`폴링`, "poll", "폴링합니다"},
	{`내놓|반환`, "반납", "파티션을 내놓고"},
	{`얼어붙|얼었|얼리|얼려|얼어 있`, "먹통", "얼었습니다"},
	{`주인|담당자`, "담당 멤버", "다음 담당자"},
	{`스테이지`, "화면 (스테이지 is a staging server)", "스테이지에서"},
	{`허용한 일|\[이/가\] 허용`, "… 때문에 생길 수 있는 일", "{0}[이/가] 허용"},
	{`멤버 (` + slot + `|[^ ]?\d+)개`, "명 for members", "멤버 {0}개"},
	{`펜싱`, "차단, or 차단(fenced)", "펜싱됨"},
	{`\back 받|확인된 (주문|레코드|기록)|^확인됨|확인되지 않은 레코드`, "확인 응답 for an acknowledgement", "ack 받음"},
	{`레슨`, "수업", "레슨에서"},
	{`단추`, "버튼", "이 단추"},
	{`세션이 끝`, "세션이 만료되다", "세션이 끝나고"},
	{`말하는 곳|말한 곳`, "정한 곳, 지정한 곳", "설정이 말하는 곳"},
	{`브로커 번호`, "브로커 ID", "브로커 번호"},
	{`허가`, "권한 or 허용", "허가"},
	{`보관 기간`, "보존 기간", "보관 기간"},
	{`커밋 오프셋`, "커밋된 오프셋", "커밋 오프셋을"},
	{`가장 새(로운)? `, "가장 최근", "가장 새 레코드"},
	{`더 새로운`, "나중 레코드", "더 새로운 것"},
	{`뒤처진 레코드`, "밀린 레코드 (consumers and replicas are 뒤처진)", "뒤처진 레코드"},
}

// wording forbids words that readers would misunderstand, and word-for-word translations from English.
var wording = []rule{
	{`쓰(이[는지게고면다]|인|일|였|입)`, "기록되다 for written, 적용되다 or 사용되다 for used", "두 번 쓰입니다"},
	{`보관됨`, "전달 끝 for a share group's archived record", "보관됨"},
	{`(기록|레코드|\d건)[이을은]? (모두 )?(다시 )?청구|청구(되는|된|할) (기록|레코드)`, "처리 for records; 청구 is for fees", "기록을 청구할"},
	{`이레|열흘|여드레|아흐레`, "a number, as in 7일", "이레 동안"},
	{`미아|이네스|톰:`, "a Korean name", "쇼핑몰 톰:"},
	{`세무서`, "the name of a service, as in 세금 계산 API", "세무서가"},
	{`당신`, "the sentence without a pronoun", "당신 차례"},
	{`소식`, "the name of the message: 하트비트, fetch, 메타데이터", "소식을 듣고"},
	{`함께 아는`, "공통으로 지원하는", "함께 아는 버전"},
	{`돌보|돌봅`, "담당하다", "그룹을 돌보는"},
	{`이끌|이끄|이끕`, "리더이다", "끝까지 이끌던"},
	{`손에 든`, "이미 가져간", "손에 든 레코드"},
	{`있을 수 없는`, "허용되지 않는, 잘못된", "있을 수 없는 수"},
	{`옛것|이깁니다|이길까요`, "이전 프로듀서 or 이전 멤버, and what each side can still do", "새것이 이깁니다"},
	{`위해 읽`, "…에 멤버가 없습니다", "{0}[을/를] 위해 읽는"},
	{`몇 개의|이만큼의`, "the noun first: 복제본 몇 개", "몇 개의 복제본"},
	{`다음 밤|밤 ` + slot, "당직 for a night on call", "다음 밤"},
	{`^(그것|그곳|그때|그만큼|이것은|이것에는|그런 레코드를)`, "the noun: this text is shown alone", "그때 하는 일"},
	{`^(개|번|명|만에) `, "a label that can stand without its number, as in 유실된 레코드", "개 레코드 유실"},
}

// spelling holds the rules for particles, spaces and units.
var spelling = []rule{
	{slot + "[\"'`”’]?" + `((이|가|은|는|을|를|과|와|로|으로|나|이나|라|이라|며|면|랑|예요)([^가-힣]|$)|였|이었|으로|라는|이라는|라고|이라고|로[는도서부])`,
		"both forms, as in {0}[이/가], or a sentence that needs no particle there", "브로커 {2}였습니다"},
	{`\((으|이)\)[가-힣]|이\(가\)|은\(는\)|을\(를\)|과\(와\)|와\(과\)`, "both forms in brackets, as in [으로/로]", "{0}(으)로"},
	{`멤버(은|을|과|이)( |$)|화면(는|를|가|와)( |$)`, "the particle that fits the noun", "화면는 표로"},
	{`(\d|` + slot + `) (ms|[kKMG]i?B)([^A-Za-z.]|$)`, "no space between number and unit: 100ms", "$4 ms: 지금부터"},
	{`\dkB`, "KB", "최대 8kB"},
	{` /초`, "초당 5개", "{0} /초"},
	{`그 다음`, "그다음", "그 다음 fetch"},
	{`\b(poll|fetch) (하[게지고면는]|합|했|해)`, "no space before 하다: poll하다", "poll 하게"},
}

// A koreanText is a line of a Markdown file, or a string of a catalogue.
type koreanText struct {
	at   string // the location, as "file:line"
	text string
}

var (
	hangul = regexp.MustCompile(`[가-힣]`)
	// textStart matches what precedes a string of a catalogue: its key and the opening quote.
	textStart = regexp.MustCompile(`^\s*("(?:[^"\\]|\\.)*":)?[^"` + "`" + `가-힣]*["` + "`" + `]`)
	// alias matches lists of synonyms of a term. The rules skip them, because the glossary and the search list
	// synonyms on purpose.
	alias = regexp.MustCompile(`\S+라고도 합니다|^\s*\[("[^"]*",? ?)+\],$`)
)

// koreanTexts returns every line that contains Korean in the catalogues, lessons and page texts. It removes the
// English key from catalogue lines.
func koreanTexts(t *testing.T) (texts []koreanText) {
	t.Helper()
	for _, pattern := range []string{"ko/*.json", "../../ui/lang/ko/*.ts", "../../../engine/course/lesson/course/*.ko.md", "../../../engine/course/lesson/course/ORDER", "../docs/*.ko.md", "../page/text/*.ko.md", "../page/text/gallery/*", "../page/text/errors/*.ko.md"} {
		names, err := filepath.Glob(pattern)
		if err != nil || len(names) == 0 {
			t.Fatalf("the pattern %s matches %d files (error: %v): update the list in koreanTexts", pattern, len(names), err)
		}
		for _, name := range names {
			source, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			if filepath.Base(name) == "josa.ts" {
				continue // this file has code and no user-visible text
			}
			for i, line := range strings.Split(string(source), "\n") {
				if line = alias.ReplaceAllString(line, ""); !strings.HasSuffix(name, ".md") {
					line = textStart.ReplaceAllString(line, "")
				}
				if hangul.MatchString(line) {
					texts = append(texts, koreanText{fmt.Sprintf("%s:%d", name, i+1), line})
				}
			}
		}
	}
	return texts
}

// TestKoreanRules checks every Korean text against the rules of this file.
func TestKoreanRules(t *testing.T) {
	texts := koreanTexts(t)
	for _, rules := range [][]rule{terms, wording, spelling} {
		for _, r := range rules {
			wrong := regexp.MustCompile(r.wrong)
			if !wrong.MatchString(r.example) {
				t.Errorf("the rule %s does not match its own example %q: correct the rule in korean_style_test.go", r.wrong, r.example)
			}
			for _, k := range texts {
				if found := wrong.FindString(k.text); found != "" {
					t.Errorf("%s has the forbidden wording %q. Write: %s", k.at, strings.TrimSpace(found), r.write)
				}
			}
		}
	}
}

// TestHelpHasOneStyle checks that no text of Kafka's tools uses the short Korean noun ending -ㅁ. All help texts
// use the polite ending -ㅂ니다.
func TestHelpHasOneStyle(t *testing.T) {
	clipped := regexp.MustCompile(`(줌|움|김|함|림|됨|같음|출력|추가|삭제)$`)
	keys, err := extract.Phrases("../../..", "engine/console/tools")
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range keys {
		if ending := clipped.FindString(sentences[Korean][key]); ending != "" {
			t.Errorf("the translation of %q ends with %q. Write: a verb in -ㅂ니다, as the other help texts do", key, ending)
		}
	}
}
