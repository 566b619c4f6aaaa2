// Starts the controllers of cert-manager that issue certificates from CA and SelfSigned issuers. The module that
// cert-manager publishes has no command. This program opens no port.
//
// Usage: cert-manager KUBECONFIG
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/cert-manager/cert-manager/pkg/controller"

	// Each of these packages registers a controller or a type of issuer.
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/approver"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/ca"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/selfsigned"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/issuing"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/keymanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/readiness"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/requestmanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/trigger"
	_ "github.com/cert-manager/cert-manager/pkg/controller/clusterissuers"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/ca"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/selfsigned"
)

// run returns when a controller has stopped.
func run(ctx context.Context, kubeconfig string) error {
	options := controller.ContextOptions{Kubeconfig: kubeconfig}
	// An ordinary installation reads the Secrets of ClusterIssuers from its own namespace.
	options.ClusterResourceNamespace = "cert-manager"
	contexts, err := controller.NewContextFactory(ctx, options)
	if err != nil {
		return err
	}
	stopped := make(chan error)
	for name, construct := range controller.Known() {
		each, err := construct(contexts)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		go func() { stopped <- fmt.Errorf("%s has stopped: %v", name, each.Run(1, ctx)) }()
	}
	// The informers start last, because each controller has to ask for its own first.
	root, err := contexts.Build()
	if err != nil {
		return err
	}
	root.KubeSharedInformerFactory.Start(ctx.Done())
	root.SharedInformerFactory.Start(ctx.Done())
	return <-stopped
}

func main() {
	log.Fatal(run(context.Background(), os.Args[1]))
}
