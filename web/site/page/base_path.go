package page

import (
	"context"
	"strings"

	"github.com/a-h/templ"
)

// basePathKey is the context key for the path prefix of all URLs.
type basePathKey struct{}

// WithBasePath returns a context that makes rendered pages prefix their links with path. path is the server's
// public prefix, such as "/lab", or empty if the server has its own host name.
func WithBasePath(ctx context.Context, path string) context.Context {
	return context.WithValue(ctx, basePathKey{}, path)
}

// liveRoomKey is the context key for the path of the live room.
type liveRoomKey struct{}

// WithLiveRoom returns a context in which the link "Live room" leads to the given server path, and not to the main room.
func WithLiveRoom(ctx context.Context, path string) context.Context {
	return context.WithValue(ctx, liveRoomKey{}, path)
}

func liveRoom(ctx context.Context) string {
	if path, ok := ctx.Value(liveRoomKey{}).(string); ok {
		return path
	}
	return "/room/main"
}

// addressesKey is the context key for the function that maps server paths to URLs.
type addressesKey struct{}

// WithAddresses returns a context that makes rendered pages link to address(path) for each server path. An
// exported site uses this to link to files.
func WithAddresses(ctx context.Context, address func(path string) string) context.Context {
	return context.WithValue(ctx, addressesKey{}, address)
}

// at returns the URL that a browser must request for a server path. A bare query ("?…") refers to the current
// page.
func at(ctx context.Context, path string) string {
	if address, ok := ctx.Value(addressesKey{}).(func(string) string); ok {
		return address(path)
	}
	if strings.HasPrefix(path, "?") {
		return path
	}
	return basePath(ctx) + path
}

// where returns the data-under attribute, which passes the base path to the page's scripts.
func where(ctx context.Context) templ.Attributes {
	if path := basePath(ctx); path != "" {
		return templ.Attributes{"data-under": path}
	}
	return nil
}

func basePath(ctx context.Context) string {
	path, _ := ctx.Value(basePathKey{}).(string)
	return path
}
