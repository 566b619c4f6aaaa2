kind: Servicemetadata:
  name: a spec:	# x



---   
---	# c
kind: B