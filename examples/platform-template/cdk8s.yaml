language: typescript
app: npm run --silent app
