// Runs kube-router's NetworkPolicy controller, without the rest of kube-router, in the current network namespace.
//
// It enforces the policies of a file or of a cluster until it gets SIGTERM, and then removes its rules.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"sync"
	"syscall"

	"github.com/cloudnativelabs/kube-router/v2/pkg/controllers/netpol"
	"github.com/cloudnativelabs/kube-router/v2/pkg/healthcheck"
	"github.com/cloudnativelabs/kube-router/v2/pkg/options"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
)

// The controller protects only the pods of its own node. All nodes of a test share one network namespace, so it is
// told that every pod runs on this node. It only compares the address, and never connects to it.
const nodeName, nodeAddress = "node", "192.0.2.1"

var (
	objectsFile = flag.String("objects", "", "a JSON array of Namespaces, Pods and NetworkPolicies")
	kubeconfig  = flag.String("kubeconfig", "", "the cluster to watch, in place of -objects")
	namespace   = flag.String("namespace", "", "ignore the pods and policies of all other namespaces")
)

func main() {
	flag.Parse()
	running, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	controller := newController(running.Done())
	heartbeats := make(chan *healthcheck.ControllerHeartbeat)
	go announceRules(controller, heartbeats)

	var stopped sync.WaitGroup
	stopped.Add(1)
	go controller.Run(heartbeats, running.Done(), &stopped)
	stopped.Wait()
	controller.Cleanup()
}

// Each sync begins with a heartbeat, so the second heartbeat shows that the first sync has ended.
func announceRules(controller *netpol.NetworkPolicyController, heartbeats <-chan *healthcheck.ControllerHeartbeat) {
	<-heartbeats
	controller.RequestFullSync()
	<-heartbeats
	fmt.Println("The first sync has ended.")
	for range heartbeats {
	}
}

func newController(stop <-chan struct{}) *netpol.NetworkPolicyController {
	factory := informers.NewSharedInformerFactoryWithOptions(newClient(), 0, informers.WithNamespace(*namespace))
	pods := factory.Core().V1().Pods().Informer()
	namespaces := factory.Core().V1().Namespaces().Informer()
	policies := factory.Networking().V1().NetworkPolicies().Informer()
	check(pods.SetTransform(moveToNode))
	factory.Start(stop)
	factory.WaitForCacheSync(stop)

	config := options.NewKubeRouterConfig()
	config.EnableIPv4 = true
	config.HostnameOverride = nodeName
	tables, sets, err := netpol.NewIPTablesHandlers(config)
	check(err)
	controller := must(netpol.NewNetworkPolicyController(
		clientWithNode(), config, pods, policies, namespaces, &sync.Mutex{}, tables, sets))
	must(pods.AddEventHandler(controller.PodEventHandler))
	must(namespaces.AddEventHandler(controller.NamespaceEventHandler))
	must(policies.AddEventHandler(controller.NetworkPolicyEventHandler))
	return controller
}

func newClient() kubernetes.Interface {
	if *kubeconfig != "" {
		return must(kubernetes.NewForConfig(must(clientcmd.BuildConfigFromFlags("", *kubeconfig))))
	}
	var documents []json.RawMessage
	check(json.Unmarshal(must(os.ReadFile(*objectsFile)), &documents))
	var objects []runtime.Object
	for _, document := range documents {
		objects = append(objects, must(runtime.Decode(scheme.Codecs.UniversalDeserializer(), document)))
	}
	return fake.NewSimpleClientset(objects...)
}

func clientWithNode() kubernetes.Interface {
	node := &core.Node{}
	node.Name = nodeName
	node.Status.Addresses = []core.NodeAddress{{Type: core.NodeInternalIP, Address: nodeAddress}}
	return fake.NewSimpleClientset(node)
}

func moveToNode(object any) (any, error) {
	if pod, isPod := object.(*core.Pod); isPod {
		pod.Status.HostIP = nodeAddress
	}
	return object, nil
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
