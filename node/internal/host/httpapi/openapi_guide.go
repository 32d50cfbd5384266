package httpapi

import (
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"slices"
)

//go:embed operations.yaml
var guideText []byte

// guide is the written part of the OpenAPI document: descriptions and examples of the operations that programs need most.
type guide struct {
	Description string                    `yaml:"description"`
	Operations  map[string]operationGuide `yaml:"operations"`
}

type operationGuide struct {
	Description string                    `yaml:"description"`
	Parameters  map[string]parameterGuide `yaml:"parameters"`
	Request     any                       `yaml:"request"`
	Response    any                       `yaml:"response"`
}

type parameterGuide struct {
	Description string `yaml:"description"`
	Example     any    `yaml:"example"`
}

// addTo completes an operation and its successful response. It fails for a parameter or body that the operation does not have.
func (g operationGuide) addTo(op, response map[string]any, whoMay string) error {
	if g.Description == "" {
		return nil
	}
	op["description"] = g.Description + " " + whoMay
	parameters, _ := op["parameters"].([]any)
	for _, name := range slices.Sorted(maps.Keys(g.Parameters)) {
		at := slices.IndexFunc(parameters, func(p any) bool { return p.(map[string]any)["name"] == name })
		if at < 0 {
			return fmt.Errorf("operations.yaml describes the parameter %s, which is not there", name)
		}
		maps.Copy(parameters[at].(map[string]any),
			map[string]any{"description": g.Parameters[name].Description, "example": g.Parameters[name].Example})
	}
	request, _ := op["requestBody"].(map[string]any)
	return errors.Join(addExample(request, g.Request), addExample(response, g.Response))
}

func addExample(body map[string]any, example any) error {
	content, _ := body["content"].(map[string]any)
	if (len(content) == 0) != (example == nil) {
		return errors.New("operations.yaml needs an example for each body of a described operation, and for nothing else")
	}
	for _, media := range content {
		media.(map[string]any)["example"] = example
	}
	return nil
}
