package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
)

// packageName is the name of the npm package with the files for figures.
const packageName = "partita-figures"

// packageReadme is the README of that package.
const packageReadme = "# " + packageName + `

The static files that run Partita's interactive figures of a Kafka-style cluster in your own pages.

Copy this folder into your site, for example as ` + "`partita`" + `. Then write:

    <partita-embed><pre>
    topic create orders partitions=3
    producer add shop topic=orders rate=2/s keys=ann,bob,mia values=tea,pie,egg
    consumer add Heron group=billing topics=orders
    advance 8s
    </pre></partita-embed>
    <script src="partita/embed.js" defer></script>

With the text ` + "`room`" + ` instead of a script, the element shows the rebalance demo, in which readers open real tabs.
A figure is a page in an iframe, so serve the files from a web server. A CDN that sends HTML as plain text cannot show it.
`

// versionTag matches a tag that is a semantic version.
var versionTag = regexp.MustCompile(`^v(\d+\.\d+\.\d+(?:-[0-9A-Za-z.-]+)?)$`)

// packageVersion returns a version that npm accepts.
func packageVersion(version string) string {
	if match := versionTag.FindStringSubmatch(version); match != nil {
		return match[1]
	}
	return "0.0.0-g" + regexp.MustCompile(`[^0-9A-Za-z-]`).ReplaceAllString(version, "-")
}

// writePackage writes the npm package into the release's folder.
func (r *release) writePackage() error {
	dir := filepath.Join(r.work, "npm")
	if err := command(nil, r.own, "export", "--figures", "--full", dir); err != nil {
		return err
	}
	description, err := json.MarshalIndent(map[string]string{"name": packageName, "version": packageVersion(r.version), "license": "Apache-2.0", "types": "embed.d.ts",
		"description": "Interactive figures of a Kafka-style cluster for your own pages"}, "", "  ")
	if err := errors.Join(err, os.WriteFile(filepath.Join(dir, "package.json"), description, 0o644),
		os.WriteFile(filepath.Join(dir, "README.md"), []byte(packageReadme), 0o644)); err != nil {
		return err
	}
	return command(nil, "npm", "pack", "--pack-destination", r.dir, dir)
}
