package browser

import (
	"io"
	"net"
	"sync"
	"testing"
)

// TestExtraNobodyHangs silently drops all network traffic for longer than the session timeout. The projector page must
// show that it is reconnecting. Afterwards it must be up to date again, and the phones must rejoin with their
// names.
func TestExtraNobodyHangs(t *testing.T) {
	t.Parallel()
	s := serve(t)
	way := startLossyProxy(t, s.addr)
	far := &server{t: t, url: "http://" + way.addr}
	s.script("main", "producer add p1 topic=orders rate=6/s keys=truck-*")
	wall := visit(t, far).open("/room/main#projector")
	v := visit(t, far).on(phone)
	hana := v.open("/room/main/seat?name=Hana")
	hana.untilText("You own 6 of 6 partitions.")
	bo := v.open("/room/main/seat?name=Bo")
	bo.untilText("You own 3 of 6 partitions.")

	t.Log("nothing comes through any more, and no socket notices")
	for _, b := range []*tab{wall, hana, bo} {
		b.watch.expect("WebSocket connection to")
	}
	way.cut()
	bo.untilText("The room cannot be reached.")
	wall.bringToFront()
	wall.until("the wall says that it is old", `document.querySelector(".projector .banner").innerText.includes("Reconnecting")`)
	s.untilRoom("main", "their sessions have run out", func(v roomView) bool { return len(v.Groups["billing"].Members) == 0 })
	way.resume()
	s.untilShares(3, 3)
	for name, b := range map[string]*tab{"Hana": hana, "Bo": bo} {
		b.bringToFront()
		b.untilText("You own 3 of 6 partitions.")
		if got := b.seatName(); got != name {
			t.Errorf("seat %s has the name %s after reconnecting", name, got)
		}
	}
	wall.bringToFront()
	wall.until("the wall is up to date", `document.querySelector(".projector").textContent.includes("Hana") && !document.querySelector(".projector").innerText.includes("Reconnecting")`)

	way.closeDeadConns()
	t.Log("a phone's system ends a tab, which can say nothing, and loads it again")
	hana.bringToFront()
	hana.eval(nil, `addEventListener("pagehide", (event) => event.stopImmediatePropagation(), { capture: true })`)
	hana.reload()
	hana.untilText("You own 3 of 6 partitions.")
	if name := hana.seatName(); name != "Hana" {
		t.Errorf("the tab has the name %s after the reload, want Hana", name)
	}

	t.Log("a duplicate of a tab has all that it remembers, and is another one")
	twin := hana.followNewTab("a duplicate", func() { hana.eval(nil, `void open(location.href)`) })
	twin.untilText("You own 2 of 6 partitions.")
	if name := twin.seatName(); name != "Hana 2" {
		t.Errorf("the duplicated tab has the name %s, want Hana 2", name)
	}
	s.untilShares(2, 2, 2)
}

// lossyProxy is a TCP proxy that can drop all traffic without closing any connection.
type lossyProxy struct {
	addr string

	mu    sync.Mutex
	lost  bool
	conns []*proxyConn
}

// proxyConn is one connection through a lossyProxy. While the field dead is set, the connection's traffic is
// dropped.
type proxyConn struct {
	air  *lossyProxy
	near net.Conn
	far  net.Conn
	dead bool
}

func startLossyProxy(t *testing.T, to string) *lossyProxy {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	a := &lossyProxy{addr: listener.Addr().String()}
	var open sync.WaitGroup
	open.Go(func() {
		for {
			near, err := listener.Accept()
			if err != nil {
				return
			}
			far, err := net.Dial("tcp", to)
			if err != nil {
				near.Close()
				continue
			}
			a.mu.Lock()
			c := &proxyConn{air: a, near: near, far: far, dead: a.lost}
			a.conns = append(a.conns, c)
			a.mu.Unlock()
			open.Go(func() { c.forward(near, far) })
			open.Go(func() { c.forward(far, near) })
		}
	})
	t.Cleanup(func() {
		listener.Close()
		a.mu.Lock()
		for _, c := range a.conns {
			c.near.Close()
			c.far.Close()
		}
		a.mu.Unlock()
		open.Wait()
	})
	return a
}

// forward copies bytes from one end of the connection to the other. It drops them once the connection is dead.
func (c *proxyConn) forward(from, to net.Conn) {
	buffer := make([]byte, 16<<10)
	for {
		n, err := from.Read(buffer)
		c.air.mu.Lock()
		dead := c.dead
		c.air.mu.Unlock()
		if !dead && n > 0 {
			_, err = to.Write(buffer[:n])
		}
		if err != nil {
			if !dead && err == io.EOF {
				to.Close()
			}
			return
		}
	}
}

// cut starts dropping all traffic. Open connections stay open, but never forward data again.
func (a *lossyProxy) cut() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lost = true
	for _, c := range a.conns {
		c.dead = true
	}
}

// closeDeadConns closes the dead connections, as a phone does when it detects a new network.
func (a *lossyProxy) closeDeadConns() {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, c := range a.conns {
		if c.dead {
			c.near.Close()
		}
	}
}

// resume makes the proxy forward traffic on new connections again.
func (a *lossyProxy) resume() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lost = false
}
