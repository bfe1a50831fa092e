package web

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"fmt"
)

// scormManifest is the SCORM 1.2 manifest for a package with one lesson on one page. Its format arguments are a
// unique package identifier and the title, which is used twice.
const scormManifest = `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="partita-%s" version="1.2" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>%s</title>
      <item identifier="lesson" identifierref="page">
        <title>%[2]s</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/>
    </resource>
  </resources>
</manifest>
`

// Scorm returns the page as a SCORM 1.2 zip archive for a learning platform. The score is computed from the goals
// that the learner reaches (web/ui/scorm.ts).
func (s *Single) Scorm() ([]byte, error) {
	index, err := s.html("scorm.js")
	if err != nil {
		return nil, err
	}
	var title, archive bytes.Buffer
	if err := xml.EscapeText(&title, []byte(s.Title)); err != nil {
		return nil, err
	}
	manifest := fmt.Appendf(nil, scormManifest, scriptChecksum(s.Title+"\n"+s.startScript), title.Bytes())
	z := zip.NewWriter(&archive)
	for _, file := range []struct {
		name    string
		content []byte
	}{{"imsmanifest.xml", manifest}, {"index.html", index}} {
		w, err := z.Create(file.name)
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(file.content); err != nil {
			return nil, err
		}
	}
	err = z.Close()
	return archive.Bytes(), err
}
