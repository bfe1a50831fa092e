package script

import (
	"partita/engine/base/texts"
)

// refusal is the error of a failed line. Its text is a translatable phrase (see texts.Say).
type refusal = texts.Refusal

// NotNow is the error text for a request that must go to one particular broker while that broker is not available.
var NotNow = texts.Say("The broker in charge cannot answer now. Kafka's own tool would retry for a minute. Let some time pass, then try again.")

// refuses is the error text for a request that the cluster rejects without a reason.
var refuses = texts.Say("The cluster refused the request.")
