package main

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// withoutTools is appended to the hash in node_modules/.partita-lock if devDependencies were not installed.
const withoutTools = " without tools"

// installPackages runs npm ci in web/ui, unless node_modules already has the needed packages. If the parameter
// tools is true, it also installs the devDependencies, which check, format and test the scripts. Once installed,
// they stay. A file in node_modules holds the hash of the lock file from the last installation.
func installPackages(ui string, tools bool) error {
	sum := sha256.New()
	for _, name := range []string{"package.json", "package-lock.json"} {
		data, err := os.ReadFile(filepath.Join(ui, name))
		if err != nil {
			return err
		}
		sum.Write(data)
	}
	want := hex.EncodeToString(sum.Sum(nil))
	stamp := filepath.Join(ui, "node_modules", ".partita-lock")
	have, err := os.ReadFile(stamp)
	selection := "--include=dev"
	if hadTools := err == nil && !strings.HasSuffix(string(have), withoutTools); !tools && !hadTools {
		want, selection = want+withoutTools, "--omit=dev"
	}
	if string(have) == want {
		return nil
	}
	if _, err := exec.LookPath("npm"); err != nil {
		return errors.New("npm is not installed: the build needs Node.js 20 or newer with npm")
	}
	err = step("npm ci "+selection+" in "+ui, func() error {
		cmd := exec.Command("npm", "ci", "--ignore-scripts", selection)
		cmd.Dir = ui
		if text, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("npm ci: %w\n%s", err, text)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return os.WriteFile(stamp, []byte(want), 0o644)
}
