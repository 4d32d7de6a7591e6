package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// watch prints the arguments of each process that has a word of the variable PASSWORDS in them, as an agent on a node
// would record them. It follows the process ids that the kernel hands out, so it also sees most short processes.
// Processes of root are those of the harness, which passes variables as arguments.
func watch(ctx context.Context) error {
	passwords := strings.Fields(os.Getenv("PASSWORDS"))
	born := map[int]time.Time{}
	last := 0
	for ; ctx.Err() == nil; time.Sleep(3 * time.Millisecond) {
		text, err := os.ReadFile("/proc/sys/kernel/ns_last_pid")
		if err != nil {
			return err
		}
		newest, _ := strconv.Atoi(strings.TrimSpace(string(text)))
		for pid := max(last+1, newest-100); pid <= newest; pid++ {
			born[pid] = time.Now()
		}
		last = newest
		for pid, since := range born {
			arguments, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
			// A process has the arguments of its parent until it starts its own program.
			if err != nil || time.Since(since) > 60*time.Millisecond {
				delete(born, pid)
			}
			for _, password := range passwords {
				if bytes.Contains(arguments, []byte(password)) && !isOfRoot(pid) {
					fmt.Println(strconv.Quote(strings.ReplaceAll(string(arguments), "\x00", " ")))
					delete(born, pid)
				}
			}
		}
	}
	return nil
}

func isOfRoot(pid int) bool {
	info, err := os.Stat(fmt.Sprintf("/proc/%d", pid))
	return err == nil && info.Sys().(*syscall.Stat_t).Uid == 0
}
