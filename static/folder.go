package static

import (
	"os"
	"path/filepath"
	"sync"
	"time"

	"partita/static/manifest"
)

// Folder is the name of an environment variable. If the variable is set, the site is served from that directory
// instead of from the embedded files. cmd/dev sets it so that the site can be rebuilt while the server runs.
const Folder = "PARTITA_SITE"

// folder caches the latest build of the site in the PARTITA_SITE directory.
type folder struct {
	mu    sync.Mutex
	dir   string
	built time.Time
	site  *Site
}

var changing folder

func (f *folder) currentSite(dir string) (*Site, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	info, err := os.Stat(filepath.Join(dir, manifest.FileName))
	if err == nil && f.site != nil && dir == f.dir && info.ModTime().Equal(f.built) {
		return f.site, nil
	}
	s, wrong := New(os.DirFS(dir))
	if wrong != nil {
		return nil, wrong
	}
	s.builds = true
	if dir == f.dir && f.site != nil {
		s.aliasOldNames(f.site)
	}
	f.dir, f.site = dir, s
	if err == nil {
		f.built = info.ModTime()
	}
	return s, nil
}

// aliasOldNames maps the hashed file names of the previous build to the new files. Pages that are already open or
// already rendered still request the old names.
func (s *Site) aliasOldNames(before *Site) {
	logical := map[string]string{} // maps hashed names to logical names
	for name, file := range before.names {
		logical[file.Name] = name
	}
	for hashed, file := range before.served {
		if _, known := s.served[hashed]; known {
			continue
		}
		if now, ok := s.names[logical[file.Name]]; ok {
			s.served[hashed] = now
		}
	}
}
