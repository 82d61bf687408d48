using System.Collections.Frozen;

namespace Procedures.Steps;

/// <summary>The one list of kinds.</summary>
public static class StepKinds
{
    private static readonly StepKind[] Declared =
    [
        IntakeKind.Kind,
        TaskKind.Kind,
        ApprovalKind.Kind,
        VoteKind.Kind,
        MeetingKind.Kind,
        ElectionKind.Kind,
        GradedVoteKind.Kind,
        PollKind.Kind,
        RankingKind.Kind,
        HearingKind.Kind,
        DocumentKind.Kind,
        WaitKind.Kind,
        NoticeKind.Kind,
        RegisterChangeKind.Kind,
        SubCasesKind.Kind,
        ConsultationKind.Kind,
        SendKind.Kind,
        AskSystemKind.Kind,
        StartKind.Kind,
        EndKind.Kind,
        FinishKind.Kind,
        FlowDecisionKind.Kind,
        FlowSwitchKind.Kind,
        FlowForkKind.Kind,
        FlowJoinKind.Kind,
    ];

    public static readonly ImmutableArray<StepKind> All =
    [
        .. Declared.Select(kind =>
            kind.CanBeSkipped ? kind with { Inputs = [.. kind.Inputs, StepKind.OnlyWhenInput] } : kind
        ),
    ];

    private static readonly FrozenDictionary<string, StepKind> ByType = All.ToFrozenDictionary(kind => kind.TypeName);

    /// <summary>The kind of an activity type; null: this product does not run it.</summary>
    public static StepKind? Find(string typeName) => ByType.GetValueOrDefault(typeName);
}
