# For `rehearse --write`: stores the word as an item. The server answers with its size once both copies exist.
printf -- '--B\r\nContent-Disposition: form-data; name="file"; filename="word"\r\n\r\n %s \r\n--B--\r\n' "$WORD" > "/tmp/$WORD"
wget -qO- --header 'Content-Type: multipart/form-data; boundary=B' --post-file "/tmp/$WORD" http://master-client:9333/submit | grep '"size"'
