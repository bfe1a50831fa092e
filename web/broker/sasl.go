package broker

import (
	"bufio"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/sha512"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"hash"
	"io"
	"strconv"
	"strings"
	"sync"

	"partita/web/limit"
)

// Kafka's error codes for SASL. They are defined here because the engine does not handle passwords.
const (
	codeUnsupportedSASLMechanism = 33
	codeIllegalSASLState         = 34
	codeSASLAuthenticationFailed = 58
	codeResourceNotFound         = 91
	codeDuplicateResource        = 92
	codeUnacceptableCredential   = 93
)

// mechanisms lists the supported SASL mechanisms.
var mechanisms = []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"}

var errPassword = errors.New("Authentication failed: Invalid username or password")

// scramMechanism is the protocol's number for a SCRAM variant.
type scramMechanism int8

const (
	scram256 scramMechanism = 1
	scram512 scramMechanism = 2
)

func (m scramMechanism) hash() func() hash.Hash {
	if m == scram512 {
		return sha512.New
	}
	return sha256.New
}

// minSCRAMIterations and maxSCRAMIterations are the minimum and maximum iteration counts of a SCRAM credential, as in Kafka.
const (
	minSCRAMIterations = 4096
	maxSCRAMIterations = 16384
)

const saltSize = 16 // in bytes

// scramSecret holds the values that a SCRAM server stores instead of a password (RFC 5802).
type scramSecret struct {
	salt                 []byte
	iterations           int
	storedKey, serverKey []byte
	long                 bool // the password is known to have at least limit.MinSecretLength characters
}

func (m scramMechanism) secret(salted, salt []byte, iterations int) *scramSecret {
	stored := m.hash()()
	stored.Write(m.mac(salted, "Client Key"))
	return &scramSecret{salt: salt, iterations: iterations, storedKey: stored.Sum(nil), serverKey: m.mac(salted, "Server Key")}
}

func (m scramMechanism) mac(key []byte, text string) []byte {
	h := hmac.New(m.hash(), key)
	h.Write([]byte(text))
	return h.Sum(nil)
}

// users stores the names and credentials of the users who can log in.
type users struct {
	pepper [32]byte // random key for deriving the fake salts of unknown users

	mu    sync.Mutex
	plain map[string]string
	scram map[string]map[scramMechanism]*scramSecret
}

// ReadUsers parses a list of users for Config.Users. Each line has a name, a space and a password. Empty lines and
// lines that begin with # are skipped.
func ReadUsers(r io.Reader) (map[string]string, error) {
	list := map[string]string{}
	lines := bufio.NewScanner(r)
	for n := 1; lines.Scan(); n++ {
		line := strings.TrimSpace(lines.Text())
		if line == "" || line[0] == '#' {
			continue
		}
		name, password, ok := strings.Cut(line, " ")
		if !ok || strings.TrimSpace(password) == "" {
			return nil, fmt.Errorf("line %d has no password. Write a name, a space and a password", n)
		}
		if err := checkUser(name); err != nil {
			return nil, fmt.Errorf("line %d: %w", n, err)
		}
		list[name] = strings.TrimSpace(password)
	}
	return list, lines.Err()
}

// checkUser rejects user names that have a special meaning in ACLs or in super.users.
func checkUser(name string) error {
	switch {
	case name == "ANONYMOUS":
		return errors.New("a user cannot be called ANONYMOUS: access rules use that name for tabs and other clients without a password")
	case name == "*":
		return errors.New("a user cannot be called *: in access rules that name matches every user")
	case strings.Contains(name, ";"):
		return fmt.Errorf("the user %s has a semicolon in the name, which separates users in super.users", name)
	}
	return nil
}

func newUsers(list map[string]string) (*users, error) {
	u := &users{plain: list, scram: map[string]map[scramMechanism]*scramSecret{}}
	rand.Read(u.pepper[:])
	for name, password := range list {
		for _, m := range []scramMechanism{scram256, scram512} {
			salt := make([]byte, saltSize)
			rand.Read(salt)
			salted, err := pbkdf2.Key(m.hash(), password, salt, minSCRAMIterations, m.hash()().Size())
			if err != nil {
				return nil, err
			}
			secret := m.secret(salted, salt, minSCRAMIterations)
			secret.long = len(password) >= limit.MinSecretLength
			u.set(name, m, secret)
		}
	}
	return u, nil
}

// set stores a user's SCRAM secret, or deletes it if s is nil. It reports whether the user had a secret for this
// mechanism before.
func (u *users) set(name string, m scramMechanism, s *scramSecret) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	had := u.scram[name][m] != nil
	switch {
	case s == nil:
		if delete(u.scram[name], m); len(u.scram[name]) == 0 {
			delete(u.scram, name)
		}
	case u.scram[name] == nil:
		u.scram[name] = map[scramMechanism]*scramSecret{m: s}
	default:
		u.scram[name][m] = s
	}
	return had
}

// maxUsers limits the number of users with SCRAM credentials. At this limit, clients can no longer add users.
const maxUsers = 1000

// isFull reports whether adding credentials for name would exceed maxUsers.
func (u *users) isFull(name string) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return len(u.scram) >= maxUsers && u.scram[name] == nil
}

func (u *users) get(name string, m scramMechanism) *scramSecret {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.scram[name][m]
}

// decoy returns a fake secret for an unknown user, so that clients cannot find out which users exist (RFC 5802,
// section 9). No password matches the fake secret.
func (u *users) decoy(name string, m scramMechanism) *scramSecret {
	salt := m.mac(u.pepper[:], name)
	never := make([]byte, m.hash()().Size())
	rand.Read(never)
	return &scramSecret{salt: salt[:saltSize], iterations: minSCRAMIterations, storedKey: never, serverKey: never}
}

// exchange is one SASL authentication in progress. step takes a token from the client and returns the server's
// answer. The last step also returns a proof, which the caller must verify before it sends the answer.
type exchange interface {
	step(token []byte) (answer []byte, proof *proof, err error)
}

// proof holds the user name that a client claims, and a function that verifies the client's password.
type proof struct {
	user  string
	long  bool // the password has at least limit.MinSecretLength characters, too many to guess
	right func() bool
}

func (u *users) begin(mechanism string) exchange {
	switch mechanism {
	case "PLAIN":
		return plainExchange{u}
	case "SCRAM-SHA-256":
		return &scramExchange{users: u, mechanism: scram256}
	case "SCRAM-SHA-512":
		return &scramExchange{users: u, mechanism: scram512}
	}
	return nil
}

// plainExchange implements SASL PLAIN (RFC 4616). The token is an authorization id, a user name and a password,
// separated by zero bytes.
type plainExchange struct{ users *users }

func (p plainExchange) step(token []byte) ([]byte, *proof, error) {
	parts := strings.Split(string(token), "\x00")
	if len(parts) != 3 || parts[0] != "" && parts[0] != parts[1] {
		return nil, nil, errPassword
	}
	want, known := p.users.plain[parts[1]]
	return nil, &proof{parts[1], len(want) >= limit.MinSecretLength, func() bool {
		a, b := sha256.Sum256([]byte(want)), sha256.Sum256([]byte(parts[2])) // hash first, to compare values of equal length
		return subtle.ConstantTimeCompare(a[:], b[:]) == 1 && known
	}}, nil
}

// scramExchange implements SCRAM (RFC 5802) without channel binding.
type scramExchange struct {
	users     *users
	mechanism scramMechanism
	user      string
	secret    *scramSecret
	first     string // the first client message and the first server message, joined by a comma
	nonce     string
}

func (s *scramExchange) step(token []byte) ([]byte, *proof, error) {
	if s.secret == nil {
		return s.begin(string(token))
	}
	return s.finish(string(token))
}

func (s *scramExchange) begin(words string) ([]byte, *proof, error) {
	bare, ok := strings.CutPrefix(words, "n,")
	_, bare, ok2 := strings.Cut(bare, ",") // skip the authorization id
	if !ok || !ok2 {
		return nil, nil, errPassword
	}
	s.user = strings.NewReplacer("=2C", ",", "=3D", "=").Replace(attribute(bare, 'n'))
	nonce := attribute(bare, 'r')
	if nonce == "" {
		return nil, nil, errPassword
	}
	if s.secret = s.users.get(s.user, s.mechanism); s.secret == nil {
		s.secret = s.users.decoy(s.user, s.mechanism)
	}
	own := make([]byte, 18)
	rand.Read(own)
	s.nonce = nonce + base64.RawStdEncoding.EncodeToString(own)
	answer := "r=" + s.nonce + ",s=" + base64.StdEncoding.EncodeToString(s.secret.salt) + ",i=" + strconv.Itoa(s.secret.iterations)
	s.first = bare + "," + answer
	return []byte(answer), nil, nil
}

func (s *scramExchange) finish(words string) ([]byte, *proof, error) {
	without, _, _ := strings.Cut(words, ",p=")
	key, err := base64.StdEncoding.DecodeString(attribute(words, 'p'))
	all := s.first + "," + without
	signature := s.mechanism.mac(s.secret.storedKey, all)
	// Compare only the end of the nonce, as Kafka does: librdkafka before 2.3 repeats its own nonce in front of
	// the server's.
	if err != nil || !strings.HasSuffix(attribute(words, 'r'), s.nonce) || len(key) != len(signature) {
		return nil, nil, errPassword
	}
	answer := []byte("v=" + base64.StdEncoding.EncodeToString(s.mechanism.mac(s.secret.serverKey, all)))
	subtle.XORBytes(key, key, signature)
	return answer, &proof{s.user, s.secret.long, func() bool {
		stored := s.mechanism.hash()()
		stored.Write(key)
		return subtle.ConstantTimeCompare(stored.Sum(nil), s.secret.storedKey) == 1
	}}, nil
}

// attribute returns the value of the named attribute in a SCRAM message, or "" if it is missing.
func attribute(words string, name byte) string {
	for part := range strings.SplitSeq(words, ",") {
		if len(part) > 1 && part[0] == name && part[1] == '=' {
			return part[2:]
		}
	}
	return ""
}
