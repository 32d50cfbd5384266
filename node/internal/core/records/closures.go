package records

// StepSucceed is the box's step that gives a closed unit's turn to its successor. It changes no state and no deadline.
const StepSucceed = "pass_to_successor"
