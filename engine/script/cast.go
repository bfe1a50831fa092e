package script

// The cast of all stories: customers are the keys, and goods are the values.
const (
	// Customers has two keys for each of three partitions: bob and dan for 0, mia and sam for 1, ann and kim for 2.
	Customers = "ann,bob,dan,kim,mia,sam"
	Goods     = "tea,pie,egg,jam,bun,rice"
)
