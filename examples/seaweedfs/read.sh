# For `rehearse --read`: each pod holds only a part of the items, so this downloads every volume that a pod has.
cd "$(mktemp -d)"
for pod in 0 1 2; do wget -qO- "http://volume-$pod.volume:8080/status"; done > status
for id in $(grep -o '"Id":[0-9]*' status | cut -d: -f2 | sort -u); do
  weed backup -master=master-0.master:9333 -volumeId="$id" > /dev/null 2>&1
done
cat ./*.dat | tr -cs a-z '\n'
rm -r "$PWD"
