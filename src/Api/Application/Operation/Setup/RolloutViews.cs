using Procedures.Api.Application.Rules;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>The rollout table: which unit uses which group of procedures.</summary>
/// <param name="IsNew">nobody has chosen anything yet, so the first set is offered</param>
public sealed record RolloutView(
    bool IsNew,
    IReadOnlyList<RolloutGroupView> Groups,
    IReadOnlyList<RolloutColumnView> Columns
);

/// <param name="IsInFirstSet">it is offered to a new installation</param>
public sealed record RolloutGroupView(
    string Id,
    string Name,
    bool IsInFirstSet,
    IReadOnlyList<RolloutProcedureView> Procedures
);

/// <param name="AwaitsOrder">it is off everywhere until an order switches it on</param>
public sealed record RolloutProcedureView(string Id, string Name, bool OpensByItself, bool AwaitsOrder);

/// <summary>Units that have the same state for every group.</summary>
/// <param name="LaterUnits">units that are founded later will join this column</param>
/// <param name="Cells">one for each group, in the order of the groups</param>
public sealed record RolloutColumnView(
    string Name,
    IReadOnlyList<int> Units,
    bool LaterUnits,
    IReadOnlyList<RolloutCellView> Cells
);

/// <param name="State">off, from or on</param>
/// <param name="LacksFirstDay">a procedure of the group could open cases automatically, but has no start date here
/// yet</param>
public sealed record RolloutCellView(string Group, string State, DateOnly? From, bool LacksFirstDay);

/// <summary>A unit that has its own switches.</summary>
public sealed record RolloutUnit(int Id, string Name);

/// <summary>What a change of the rollout would do. Restricted cases are not counted.</summary>
/// <param name="Changes">false: the rollout is already as requested</param>
/// <param name="Starts">what is in use from the start date on; null: nothing is switched on</param>
/// <param name="Stops">what is in use today and would no longer be; null: nothing stops</param>
public sealed record RolloutPreviewView(bool Changes, RolloutStartView? Starts, RolloutStopView? Stops);

/// <param name="Morning">the first morning on which cases can open automatically</param>
/// <param name="Opens">the cases that would open on that morning, as the register stands now</param>
/// <param name="Officials">the people who hold a post in these units, and so can get email about work</param>
/// <param name="AwaitOrder">the names of procedures that stay off until an order comes</param>
/// <param name="WithoutOfficer">the names of units that have no organisation officer to take the work</param>
/// <param name="Gaps">what these procedures need in these units, and the office has not entered</param>
/// <param name="Assumptions">the assumed values that decide outcomes in these procedures, and that nobody has accepted yet</param>
public sealed record RolloutStartView(
    DateOnly Day,
    int Procedures,
    int Units,
    DateOnly Morning,
    IReadOnlyList<RolloutOpeningView> Opens,
    int Officials,
    IReadOnlyList<string> AwaitOrder,
    IReadOnlyList<string> WithoutOfficer,
    IReadOnlyList<GapView> Gaps,
    IReadOnlyList<AssumptionView> Assumptions
);

public sealed record RolloutOpeningView(string Procedure, string Name, int Cases);

/// <param name="Running">the open cases there, which can still be finished</param>
public sealed record RolloutStopView(int Procedures, int Units, int Running);
