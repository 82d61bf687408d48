using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Storage.Imports;

/// <summary>Where an import is on its way. The names stand in the database and in the API.</summary>
public static class ImportStates
{
    public const string Reading = "reading",
        Read = "read",
        Refused = "refused",
        Confirmed = "confirmed",
        Undone = "undone",
        Left = "left";
}

/// <summary>An import as it stands.</summary>
/// <param name="Reach">whose organisations and people it may change</param>
/// <param name="Scope">whose list the file is</param>
/// <param name="AsOf">what it changes holds from this day on</param>
/// <param name="Answers">by the id of a question, of a post that somebody leaves, or the place of a line</param>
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
    /// <summary>Lines of the file; whoever is missing has none.</summary>
    public int Lines => New + Changed + Same + Conflict + Error + Skipped;

    /// <summary>What confirming would write.</summary>
    public int ToWrite => New + Changed;

    public int Of(RowState state) =>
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
        int Of(RowState state) => rows.GetValueOrDefault(state.Id());
        return new(
            Of(RowState.New),
            Of(RowState.Changed),
            Of(RowState.Same),
            Of(RowState.Conflict),
            Of(RowState.Error),
            Of(RowState.Skipped),
            Of(RowState.Missing)
        );
    }
}

/// <summary>What was found out about a file.</summary>
/// <param name="Refused">why nothing of it can be used</param>
/// <param name="Posts">who leaves a cell in which he holds a post: whether that ends is asked</param>
public sealed record ImportHead(
    ReadNote? Refused,
    ImmutableArray<ReadSheet> Sheets,
    ImmutableArray<ReadNote> Notes,
    ImmutableArray<ReadQuestion> Questions,
    ImmutableArray<ReadQuestion> Posts,
    ImmutableArray<string> Unused,
    int Skipped,
    ImmutableArray<ImmutableArray<string>> FirstRows
);

/// <summary>What came of confirming, and of undoing it.</summary>
/// <param name="Written">lines written into the register</param>
/// <param name="Late">lines that somebody else's change had overtaken: left out, to be chosen</param>
/// <param name="Kept">who stayed when it was undone, because something came of him since; the first of them</param>
/// <param name="Posts">posts that it ended</param>
public sealed record ImportOutcome(int Written, int Late, ImmutableArray<int> Posts)
{
    public int TakenBack { get; init; }
    public int KeptCount { get; init; }
    public ImmutableArray<string> Kept { get; init; } = [];
}

/// <summary>A line with what becomes of it, as pages and the API show it.</summary>
/// <param name="Person">whom it means; somebody new has his number already</param>
public sealed record ImportLine(
    int Number,
    LinePlace At,
    RowState State,
    string Name,
    OrganisationId? Organisation,
    PersonId? Person,
    ListedMember? Line,
    LineRemarks Told
)
{
    /// <summary>Of an organisation with a code of its own.</summary>
    public string? Code { get; init; }
    public string? Post { get; init; }
    public OrganisationId? PostAt { get; init; }
    public string? PostWords { get; init; }
    public long PersonalKey { get; init; }
    public long CardKey { get; init; }
}

/// <summary>What is said of a line beside its values.</summary>
public sealed record LineRemarks(
    ImmutableArray<FieldChange> Changes,
    Text? Reason = null,
    ImmutableArray<RowChoice> Choices = default,
    ImmutableArray<Text> Notes = default
)
{
    public static readonly LineRemarks Nothing = new([]);
}

/// <summary>How what belongs to an import stands in columns.</summary>
public static class ImportJson
{
    public static string Write<T>(T value) => JsonSerializer.Serialize(value, CaseJson.Options);

    public static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, CaseJson.Options)!;
}
