package httpapi

import (
	"fmt"
	"slices"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/core/catalog"
	"github.com/fengqiao/fengqiao/node/internal/core/intake"
	"github.com/fengqiao/fengqiao/node/internal/core/records"
)

type object = map[string]any

// describedKinds are the kinds whose fields the document has, with the beginning of their schemas' names.
var describedKinds = []struct{ id, name string }{
	{records.KindEvent, "Event"}, {records.KindMediation, "Mediation"}, {records.KindPetition, "Petition"},
}

// describeFields generates two schemas from each described kind: all its fields, and those that a key may give.
// The box checks a value against the kind in force, which words its refusals better, so the requests' schemas also admit any object.
func (d *documentBuilder) describeFields() error {
	kinds, err := catalog.Embedded()
	if err != nil {
		return err
	}
	var all, byKey []any
	for _, kind := range describedKinds {
		def, _, known := kinds.Current(kind.id)
		if !known {
			return fmt.Errorf("httpapi: the kind %s is not built in", kind.id)
		}
		w := fieldWriter{d, kinds, def}
		every, given := w.fields(func(string) bool { return true }), w.fields(intake.ProgramMaySet)
		every["description"], every["x-states"] = "The fields of the kind "+kind.id+".", stateTitles(def)
		given["description"], given["required"] = "What a key gives to create the kind "+kind.id+".", intake.ProgramMustSet(def)
		all, byKey = append(all, d.named(kind.name+"Fields", every)), append(byKey, d.named("New"+kind.name+"Fields", given))
	}
	other := object{"type": "object", "additionalProperties": object{}, "description": "Any other fields, which the box checks by the kind."}
	for schema, choices := range map[string][]any{"CreateInput": all, "StepInput": all, "NewMatter": byKey} {
		fields := d.schemas[schema].(object)["properties"].(object)["fields"].(object)
		fields["anyOf"] = append(slices.Clone(choices), other)
		fields["description"] = "Values by the keys of the kind's fields. A group's items have keys such as people/0/name."
	}
	return nil
}

// named keeps a schema that requests use, and returns a reference to it.
func (d *documentBuilder) named(name string, schema object) object {
	d.schemas[name], d.inputs[name] = schema, true
	return object{"$ref": "#/components/schemas/" + name}
}

func bothLanguages(zh, en string) string { return en + " (" + zh + ")" }

func stateTitles(def *domain.Definition) map[string]string {
	titles := map[string]string{}
	for _, state := range def.States {
		titles[state.ID] = bothLanguages(state.Title.ZH, state.Title.EN)
	}
	return titles
}

type fieldWriter struct {
	*documentBuilder
	kinds *catalog.Catalogue
	def   *domain.Definition
}

// fields describes the chosen fields, apart from the box's own secrets.
func (w fieldWriter) fields(chosen func(path string) bool) object {
	plain, grouped := object{}, object{}
	for _, f := range w.def.Fields {
		if f.Type != domain.TypeGroup && f.Sensitivity != domain.SenseSecret && chosen(f.Key) {
			plain[f.Key] = w.field(f, "")
		}
		for _, member := range f.Fields {
			if chosen(f.Key + "/0/" + member.Key) {
				about := fmt.Sprintf(" One of up to %d items of %s, counted from 0.", f.Max, bothLanguages(f.Title.ZH, f.Title.EN))
				if member.Required {
					about += " Each item needs it."
				}
				grouped["^"+f.Key+"/[0-9]+/"+member.Key+"$"] = w.field(member, about)
			}
		}
	}
	return object{"type": "object", "properties": plain, "patternProperties": grouped, "additionalProperties": false}
}

// fieldUnits says how the values of a type are written, where their JSON type does not.
var fieldUnits = map[domain.FieldType]string{
	domain.TypeOrg:     " The code of an organisation.",
	domain.TypeOrgs:    " Codes of organisations.",
	domain.TypeAccount: " The id of an account.",
	domain.TypeMoney:   " In fen, a hundredth of a yuan.",
	domain.TypeTime:    " Unix milliseconds.",
	domain.TypePoint:   " In millionths of a degree.",
}

func (w fieldWriter) field(f domain.Field, about string) object {
	schema, limit := object{"type": "string"}, "maxLength"
	switch f.Type {
	case domain.TypeCode:
		schema = w.codes(f.Table)
	case domain.TypeCodes, domain.TypeOrgs, domain.TypeLabels:
		schema, limit = object{"type": "array", "items": w.codes(f.Table)}, "maxItems"
	case domain.TypeInt, domain.TypeMoney, domain.TypeTime:
		schema, limit = object{"type": "integer", "minimum": f.Min}, "maximum"
	case domain.TypeBool:
		schema["type"] = "boolean"
	case domain.TypeDate:
		schema["format"] = "date"
	case domain.TypePoint:
		degrees := object{"type": "integer"}
		schema = object{"type": "object", "properties": object{"lng": degrees, "lat": degrees}, "required": []string{"lng", "lat"}}
	}
	if f.Max > 0 {
		schema[limit] = f.Max
	}
	if f.Default != "" {
		about += " Without it: " + f.Default + "."
	}
	schema["description"] = bothLanguages(f.Title.ZH, f.Title.EN) + "." + fieldUnits[f.Type] + about
	return schema
}

// codes refers to the codes of a table. One that a box fills itself, such as its accounts, is any string.
func (w fieldWriter) codes(id string) object {
	table, known := w.kinds.TableOf(w.def, id)
	if !known || len(table.Codes) == 0 {
		return object{"type": "string"}
	}
	var codes, titles []string
	for _, code := range table.Codes {
		codes, titles = append(codes, code.Code), append(titles, bothLanguages(code.ZH, code.EN))
	}
	return w.named("Code_"+id, object{"type": "string", "enum": codes, "x-enum-descriptions": titles})
}
