kind: Service
metadata: {
	"name":	"a\tb\u0000\x1b[31m"
}
spec:
  'it''s':
    - "two

      lines"
  ? [complex, key]
  : x
