using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Storage.Register.Imports;

/// <summary>The states of an import. "left" means abandoned. The names are used in the database and in the API.</summary>
public static class ImportStates
{
    public const string Reading = "reading",
        Read = "read",
        Refused = "refused",
        Confirmed = "confirmed",
        Undone = "undone",
        Left = "left";
}

/// <summary>An import in its current state.</summary>
/// <param name="Reach">the unit whose organisations and people it may change</param>
/// <param name="Scope">the organisation whose list the file is</param>
/// <param name="AsOf">the day from which its changes are valid</param>
/// <param name="Answers">keyed by the id of a question, the id of a post that somebody leaves, or the position of a line</param>
/// <param name="Seen">the last row of members' histories that the preview has seen</param>
public sealed record Import(
    int Number,
    ListKind Kind,
    string FileName,
    string? File,
    PersonId By,
    string ByName,
    Instant At,
    string State,
    OrganisationId Reach,
    OrganisationId Scope,
    DateOnly AsOf,
    ImmutableDictionary<string, string> Answers,
    ImportCounts Counts,
    ImportHead? Head,
    int Progress,
    int Version,
    long Seen,
    int? ConfirmedAct,
    int? UndoneAct,
    ImportOutcome? Outcome
);

/// <summary>How many lines are in each state.</summary>
public sealed record ImportCounts(
    int New = 0,
    int Changed = 0,
    int Same = 0,
    int Conflict = 0,
    int Error = 0,
    int Skipped = 0,
    int Missing = 0
)
{
    /// <summary>The number of lines in the file. Missing people have no line, so they are not counted.</summary>
    public int Lines => New + Changed + Same + Conflict + Error + Skipped;

    /// <summary>What confirming would write.</summary>
    public int ToWrite => New + Changed;

    public int Count(RowState state) =>
        state switch
        {
            RowState.New => New,
            RowState.Changed => Changed,
            RowState.Same => Same,
            RowState.Conflict => Conflict,
            RowState.Error => Error,
            RowState.Skipped => Skipped,
            RowState.Missing => Missing,
        };

    public static ImportCounts From(IReadOnlyDictionary<string, int> rows)
    {
        int CountOf(RowState state) => rows.GetValueOrDefault(state.Id());
        return new(
            CountOf(RowState.New),
            CountOf(RowState.Changed),
            CountOf(RowState.Same),
            CountOf(RowState.Conflict),
            CountOf(RowState.Error),
            CountOf(RowState.Skipped),
            CountOf(RowState.Missing)
        );
    }
}

/// <summary>What was found out about a file.</summary>
/// <param name="Refused">why the file cannot be used at all</param>
/// <param name="Posts">for each person who leaves a cell and holds a post there, the question whether the post ends</param>
public sealed record ImportHead(
    ReadNote? Refused,
    ImmutableArray<ReadSheet> Sheets,
    ImmutableArray<ReadNote> Notes,
    ImmutableArray<ReadQuestion> Questions,
    ImmutableArray<ReadQuestion> Posts,
    ImmutableArray<string> Unused,
    int Skipped,
    ImmutableArray<ImmutableArray<string>> FirstRows
)
{
    public ImmutableArray<ReadColumn> Columns
    {
        get => field.IsDefault ? [] : field;
        init;
    }

    /// <summary>The cells that confirming creates, or has created.</summary>
    public ImmutableArray<Organisation> NewCells
    {
        get => field.IsDefault ? [] : field;
        init;
    }
}

/// <summary>The result of confirming an import, and of undoing it.</summary>
/// <param name="Written">lines written into the register</param>
/// <param name="Late">lines whose data somebody else changed after the preview; they are left out until the user chooses</param>
/// <param name="Posts">posts that it ended</param>
public sealed record ImportOutcome(int Written, int Late, ImmutableArray<int> Posts)
{
    public int TakenBack { get; init; }
    public int KeptCount { get; init; }

    /// <summary>Up to 20 people or organisations that the undo left in place, because they have been used or changed since.</summary>
    public ImmutableArray<string> Kept { get; init; } = [];

    internal ImportOutcome AfterUndo(int undone, List<string> keptNames) =>
        this with
        {
            TakenBack = undone,
            KeptCount = keptNames.Count,
            Kept = [.. keptNames.Take(20)],
        };
}

/// <summary>A line with its result, as pages and the API show it.</summary>
/// <param name="Person">the person whom the line refers to; a new person already has a number</param>
public sealed record ImportLine(
    int Number,
    LinePlace At,
    RowState State,
    string Name,
    OrganisationId? Organisation,
    PersonId? Person,
    ListedMember? Line,
    LineRemarks Remarks
)
{
    /// <summary>The organisation's code, if it has its own.</summary>
    public string? Code { get; init; }
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }
    public long PersonalKey { get; init; }
    public long CardKey { get; init; }
}

/// <summary>The remarks on a line, besides its values.</summary>
public sealed record LineRemarks(
    ImmutableArray<FieldChange> Changes,
    Text? Reason = null,
    ImmutableArray<RowChoice> Choices = default,
    ImmutableArray<Text> Notes = default
)
{
    public static readonly LineRemarks Nothing = new([]);

    internal static LineRemarks Read(string? json) => json is null ? Nothing : ImportJson.Read<LineRemarks>(json);
}

/// <summary>Converts an import's data to and from the JSON in its columns.</summary>
public static class ImportJson
{
    public static string Write<T>(T value) => JsonSerializer.Serialize(value, CaseJson.Options);

    public static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, CaseJson.Options)!;
}
