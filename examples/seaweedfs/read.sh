# For `rehearse --read`: each pod holds only a part of the items, so this downloads every volume of the cluster.
cd "$(mktemp -d)"
for id in $(seq "$(wget -qO- http://master-client:9333/cluster/status | grep -o '"MaxVolumeId":[0-9]*' | cut -d: -f2)"); do
  weed backup -master=master-0.master:9333 -volumeId="$id" > /dev/null 2>&1
done
cat ./*.dat | tr -cs a-z '\n'
rm -r "$PWD"
