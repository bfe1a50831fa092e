package browser

import (
	"fmt"
	"testing"
)

// blocks maps each Markdown tool to its HTML output. All tools got the same three-line code block as input. The
// last entries are special cases.
var blocks = map[string]string{
	"mdBook":              `<pre><div class="buttons"><button class="clip-button" title="Copy to clipboard"><i class="tooltiptext"></i></button></div><code class="language-partita hljs">topic create a\nproducer add p topic=a\nadvance 1s\n</code></pre>`,
	"Hugo":                `<div class="highlight"><pre tabindex="0"><code class="language-partita" data-lang="partita">topic create a\nproducer add p topic=a\nadvance 1s\n</code></pre></div>`,
	"Jekyll":              `<div class="language-partita highlighter-rouge"><div class="highlight"><pre class="highlight"><code>topic create a\nproducer add p topic=a\nadvance 1s\n</code></pre></div></div>`,
	"VitePress":           `<div class="language-partita vp-adaptive-theme"><button class="copy"></button><span class="lang">partita</span><pre class="shiki"><code><span class="line"><span>topic create a</span></span>\n<span class="line"><span>producer add p topic=a</span></span>\n<span class="line"><span>advance 1s</span></span></code></pre></div>`,
	"Docusaurus":          `<div class="language-partita codeBlockContainer_C"><div class="codeBlockContent_b"><pre class="prism-code language-partita"><code class="codeBlockLines_e"><span class="token-line"><span>topic create a</span><br></span><span class="token-line"><span>producer add p topic=a</span><br></span><span class="token-line"><span>advance 1s</span><br></span></code></pre><div><button></button></div></div></div>`,
	"Reveal.js":           `<section><pre class="code-wrapper"><code class="partita hljs"><table class="hljs-ln"><tr><td class="hljs-ln-numbers">1</td><td>topic create a</td></tr><tr><td class="hljs-ln-numbers">2</td><td>producer add p topic=a</td></tr><tr><td class="hljs-ln-numbers">3</td><td>advance 1s</td></tr></table></code></pre></section>`,
	"Sphinx":              `<div class="highlight-partita notranslate"><div class="highlight"><pre><span></span>topic create a\nproducer add p topic=a\nadvance 1s\n</pre></div></div>`,
	"Pandoc":              `<pre class="partita"><code>topic create a\nproducer add p topic=a\nadvance 1s</code></pre>`,
	"Astro":               `<div class="expressive-code"><figure class="frame"><figcaption></figcaption><pre data-language="partita"><code><div class="ec-line"><div class="code">topic create a</div></div><div class="ec-line"><div class="code">producer add p topic=a</div></div><div class="ec-line"><div class="code">advance 1s</div></div></code></pre></figure></div>`,
	"code in a sentence":  `<p>Write <code class="language-partita">topic create a</code></p>`,
	"a block of shell":    `<pre><code class="language-sh">ls</code></pre>`,
	"an article about it": `<div class="code-course"><p>Text.</p><pre><code class="language-partita">topic create a\nproducer add p topic=a\nadvance 1s</code></pre></div>`,
}

// TestBlocks checks that a code block becomes exactly one figure with the original lines, for the markup of each
// tool. The blocks are added after the page has loaded, and a figure must disappear when its part of the page is
// replaced.
func TestBlocks(t *testing.T) {
	t.Parallel()
	s := serve(t)
	// The blocks are far below the viewport, so their iframes are not loaded.
	b := openForeignPage(t, `<!doctype html><html lang="en"><title>Tools</title><link rel="icon" href="data:,"><p style="height: 9000px"></p><main></main><script src="`+s.url+`/embed.js"></script>`, s.url)
	for tool, html := range blocks {
		b.eval(nil, fmt.Sprintf("document.querySelector('main').innerHTML = `%s`", html))
		const texts = `JSON.stringify([...document.querySelectorAll("partita-embed")].map((e) => e.textContent))`
		want := `["topic create a\\nproducer add p topic=a\\nadvance 1s"]`
		if tool == "code in a sentence" || tool == "a block of shell" {
			want = "[]"
		}
		b.until(tool+" has its figure", texts+" === '"+want+"'")
		var left string
		b.eval(&left, `partitaTest.find("main pre")?.innerText ?? ""`)
		if want != "[]" && left != "" {
			t.Errorf("%s: the code block is still visible beside its figure: %q", tool, left)
		}
	}
}
