package protection

// ForgetUpgradeTime makes the box's data look as an earlier release left it.
func ForgetUpgradeTime(b *Rules) error { return b.ledger.KV.Delete(bucket, []byte("upgraded_at")) }
