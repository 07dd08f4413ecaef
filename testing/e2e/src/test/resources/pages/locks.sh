for lock in deploy orders/42; do
  command latchkey lock "$lock" -- sleep 3600 &
  until command latchkey locks "$lock" | grep -q holds; do sleep 0.2; done
done
