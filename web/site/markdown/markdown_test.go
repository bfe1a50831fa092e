package markdown

import "testing"

func TestHTML(t *testing.T) {
	for text, want := range map[string]string{
		"It *waits*, says `c4`.":                    `<p>It <em>waits</em>, says <code>c4</code>.</p>`,
		"Ask: `why member billing\nc4`.":            `<p>Ask: <code data-line>why member billing c4</code>.</p>`,
		"`send orders \"a\" key=<b>`":               `<p><code data-line>send orders &#34;a&#34; key=&lt;b&gt;</code></p>`,
		"`topics` and `auto.offset.reset=latest x`": `<p><code>topics</code> and <code>auto.offset.reset=latest x</code></p>`,
		"a | b\n--|--\n1 | 2":                       "<table>\n<thead>\n<tr>\n<th>a</th>\n<th>b</th>\n</tr>\n</thead>\n<tbody>\n<tr>\n<td>1</td>\n<td>2</td>\n</tr>\n</tbody>\n</table>",
		"![a map](data:image/png;base64,AAAA)":      `<p><img src="data:image/png;base64,AAAA" alt="a map"></p>`,
		"a <script>alert(1)</script>":               `<p>a <!-- raw HTML omitted -->alert(1)<!-- raw HTML omitted --></p>`,
		"```partita height=\"240\" buttons=\"\" onload=\"alert(1)\"\nsend orders <b>\n```": "<partita-embed height=\"240\" buttons=\"\"><pre>send orders &lt;b&gt;\n</pre></partita-embed>",
		"```partita\nclear\n```":   "<partita-embed><pre>clear\n</pre></partita-embed>",
		"```sh\nls > \"a\"\n```":   "<pre><code>ls &gt; &#34;a&#34;\n</code></pre>",
		"```partita-x\nclear\n```": "<pre><code>clear\n</code></pre>",
	} {
		if got := HTML(text); got != want {
			t.Errorf("HTML of %s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestLast(t *testing.T) {
	if before, last := CutLastParagraph("One.\n\nTwo.\n\nWhat will\nit do?\n"); before != "One.\n\nTwo." || last != "What will\nit do?" {
		t.Errorf("three paragraphs were split into %q and %q, want the first two and the last", before, last)
	}
	if before, last := CutLastParagraph("What?"); before != "" || last != "What?" {
		t.Errorf("a single paragraph was split into %q and %q, want an empty text and the paragraph", before, last)
	}
}
