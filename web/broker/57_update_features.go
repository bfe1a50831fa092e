package broker

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// UpdateFeatures is served in versions 0 to 2. v1 adds validate-only mode and the upgrade type. v2 has no results
// for single features. In every version, one rejected feature fails the whole request.
//
// Updates that Kafka rejects get Kafka's error message (FeatureControlManager). All other level changes are
// rejected too, because Partita does not implement the behavior of other feature levels.
func init() { on(57, 0, 2, updateFeatures) }

func updateFeatures(c *call, q *kmsg.UpdateFeaturesRequest, a *kmsg.UpdateFeaturesResponse) {
	if !c.mayDoOnCluster(alterOperation) {
		a.ErrorCode, a.ErrorMessage = int16(protocol.ClusterAuthorizationFailed), &forbidden
		return
	}
	q.FeatureUpdates = dedupe(q.FeatureUpdates, func(u *kmsg.UpdateFeaturesRequestFeatureUpdate) string { return u.Feature })
	for i := range q.FeatureUpdates {
		u := &q.FeatureUpdates[i]
		why := featureUpdateError(u, c.version == 0 && !u.AllowDowngrade || c.version > 0 && u.UpgradeType <= 1, q.ValidateOnly)
		if why != "" {
			whole := "The update failed for all features since the following feature had an error: " + why
			a.ErrorCode, a.ErrorMessage, a.Results = int16(protocol.InvalidUpdateVersion), &whole, nil
			return
		}
		if c.version < 2 {
			a.Results = append(a.Results, kmsg.UpdateFeaturesResponseResult{Feature: u.Feature})
		}
	}
}

// featureUpdateError returns the message for a rejected feature update. It returns "" if the feature already has
// the requested level. It also returns "" for a valid change in validate-only mode.
func featureUpdateError(u *kmsg.UpdateFeaturesRequestFeatureUpdate, upgrade, validate bool) string {
	invalid := fmt.Sprintf("Invalid update version %d for feature %s. ", u.MaxVersionLevel, u.Feature)
	for _, f := range protocol.Features {
		switch level := u.MaxVersionLevel; {
		case f.Name != u.Feature:
			continue
		case level < f.Min || level > f.Max:
			return invalid + fmt.Sprintf("Local controller %d only supports versions %d-%d", protocol.FirstBroker, f.Min, f.Max)
		case level < f.Level && upgrade:
			return invalid + "Can't downgrade the version of this feature without setting the upgrade type to either safe or unsafe downgrade."
		case level != f.Level && !validate:
			return invalid + "Partita implements only one level of each feature."
		}
		return ""
	}
	return invalid + fmt.Sprintf("Local controller %d does not support this feature.", protocol.FirstBroker)
}
