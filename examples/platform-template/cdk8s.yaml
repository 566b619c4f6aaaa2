language: typescript
app: npx ts-node main.ts
validations:
  - package: ./node_modules/cdk8s-stateful
    version: 0.12.0
    class: ManifestValidation
    properties:
      rules: [platform/rules.js]
