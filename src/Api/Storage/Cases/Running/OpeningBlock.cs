using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// A batch of cases that are opened in one commit. Their facts are read for all at once, and their numbers are counted here.
/// A refused case uses no number. A block may be decided before earlier blocks are committed. It then takes their numbers and
/// changes from <see cref="PrecedingBlocks"/>, and <see cref="IsStillValidAsync"/> checks it before it is written.
/// </summary>
internal sealed class OpeningBlock
{
    private static readonly Statement SetNumber = new(
        "update case_numbers set last = $3:int where prefix = $1:text and year = $2:int"
    );

    private readonly Func<string, int, Task<int>> nextFreeNumber;
    private readonly Dictionary<string, CaseId> existingCases = [];
    private readonly Dictionary<CaseId, byte[]> subjectKeys = [];
    private readonly Dictionary<(string Prefix, int Year), (int First, int Next)> numbers = [];
    private readonly Dictionary<PersonId, List<MemberRow>> histories = [];
    private readonly byte[] hashingKey;
    private IReadOnlyList<Call> calls = [];
    private readonly PrecedingBlocks preceding;
    private (string Prefix, int Year)? lastSeries;

    private OpeningBlock(
        Func<Query[], Task> read,
        OpeningPlan plan,
        Func<string, int, Task<int>> nextFreeNumber,
        byte[] hashingKey,
        Instant now,
        PrecedingBlocks preceding
    )
    {
        Plan = plan;
        Now = now;
        this.nextFreeNumber = nextFreeNumber;
        this.hashingKey = hashingKey;
        this.preceding = preceding;
        Prefetcher = new FactPrefetcher(read, now, Facts, histories);
    }

    public OpeningPlan Plan { get; }

    /// <summary>The opening time of all its cases. Lists then show them together and by number, whatever is decided in parallel.</summary>
    public Instant Now { get; }

    /// <summary>The changes of earlier blocks that cannot be read yet; null if there are none.</summary>
    public UnwrittenChanges? PrecedingChanges => preceding.Uncommitted;
    public long RegisterVersion { get; private set; }
    public Dictionary<FactKey, object?> Facts { get; } = [];

    /// <summary>Reads a fact that one opening needed for all the openings after it.</summary>
    public FactPrefetcher Prefetcher { get; }

    /// <summary>What this block changes.</summary>
    public UnwrittenChanges Unwritten { get; } = new(new HashSet<string>());

    /// <summary>How many cases it opens.</summary>
    public int Count { get; private set; }
    public IReadOnlyDictionary<(string Prefix, int Year), (int First, int Next)> Numbers => numbers;

    /// <summary>Whether every subject got a case and nothing else changed.</summary>
    public bool WentAsPlanned => Count == Plan.Size && Unwritten.ChangesOnlyCases;

    /// <param name="nextFreeNumber">returns the next unused number of a year</param>
    public static async Task<OpeningBlock> ReadAsync(
        Func<Query[], Task> read,
        Func<string, int, Task<int>> nextFreeNumber,
        OpeningPlan plan,
        byte[] hashingKey,
        Instant now,
        PrecedingBlocks preceding
    )
    {
        var block = new OpeningBlock(read, plan, nextFreeNumber, hashingKey, now, preceding);
        block.RegisterVersion = await read.OneAsync(StepStatements.ReadRegisterVersion.With(), row => row.Long(0));
        var people = plan.Openings.Select(opening => opening.Subject.Person).OfType<PersonId>().Distinct();
        FactKey[] members = [.. people.Select(person => new MemberFact(person, now.Day))];
        foreach (var (fact, value) in await FactQueries.ReadAsync(read, members, now, block.histories))
            block.Facts[fact] = value;
        return block;
    }

    // A case with an occasion, such as a period, exists only once, even after it closes. Other cases count only while they are open.
    // One query per key. For a list of keys, PostgreSQL scans the whole table if the table was empty when it made the plan.
    public Task ReadExistingCasesAsync(Func<Query[], Task> read, string procedure) =>
        Plan.Openings.Count == 0
            ? Task.CompletedTask
            : read([
                .. Plan.Openings.Select(opening => new Query(
                    opening.Occasion is not null
                        ? StepStatements.ReadOpening.With(procedure, KeyOf(opening))
                        : StepStatements.BuildReadOpenSubjectCall(procedure, KeyOf(opening)),
                    row => existingCases[Convert.ToHexString(KeyOf(opening))] = row.Case(0)
                )),
            ]);

    /// <summary>Returns the key that identifies the subject. It is hashed once for each opening.</summary>
    public byte[] KeyOf(OpenCase opening) =>
        subjectKeys.TryGetValue(opening.Id, out var known)
            ? known
            : subjectKeys[opening.Id] = SubjectKeys.Create(opening.Subject, opening.Occasion, hashingKey);

    /// <summary>Describes the later cases of this block, so that the prefetcher can predict which facts they will need.</summary>
    public IEnumerable<Asker> AskersAfter(OpenCase opening, OrganisationDirectory directory, DateOnly today) =>
        Plan
            .Openings.SkipWhile(candidate => !ReferenceEquals(candidate, opening))
            .Skip(1)
            .Select(next => Asker.From(next, directory, today));

    /// <summary>Returns the case that already has this key: a stored one, or one of this block.</summary>
    public CaseId? ExistingCaseOf(byte[] subjectKey) =>
        existingCases.TryGetValue(Convert.ToHexString(subjectKey), out var other) ? other : null;

    /// <summary>Returns the next case number. It stays free until <see cref="MarkOpened"/> uses it.</summary>
    public async Task<int> PeekNumberAsync(string prefix, int year)
    {
        lastSeries = (prefix, year);
        if (!numbers.TryGetValue((prefix, year), out var number))
        {
            var first =
                preceding.ReservedNumbers
                + (
                    preceding.Numbers?.TryGetValue((prefix, year), out var earlierRange) == true
                        ? earlierRange.Next
                        : await nextFreeNumber(prefix, year)
                );
            numbers.Add((prefix, year), number = (first, first));
        }
        return number.Next;
    }

    public void MarkOpened(OpenCase opening)
    {
        Count++;
        existingCases[Convert.ToHexString(KeyOf(opening))] = opening.Id;
        if (lastSeries is { } series)
            numbers[series] = (numbers[series].First, numbers[series].Next + 1);
    }

    /// <param name="calls">the rows to write besides the numbers</param>
    public OpeningBlock Finish(IEnumerable<Call> calls)
    {
        // while the block waits for its commit, it no longer needs the data that it was decided from
        Plan.ReleaseOpenings();
        Facts.Clear();
        histories.Clear();
        subjectKeys.Clear();
        existingCases.Clear();
        this.calls =
        [
            .. calls,
            .. numbers.Select(pair => SetNumber.With(pair.Key.Prefix, pair.Key.Year, pair.Value.Next - 1)),
        ];
        return this;
    }

    /// <summary>
    /// Writes the block's rows, once, and releases them. The block stays in memory until its commit ends, but the rows need not.
    /// </summary>
    public async Task WriteAsync(Func<IReadOnlyList<Call>, Task> write)
    {
        var all = calls;
        calls = [];
        await write(all);
        ValueList.ReturnToPool(all);
    }

    /// <summary>
    /// Checks, inside the commit, that nothing has changed that the block read when it was decided. This locks its numbers, so others who
    /// open cases of the procedure must wait. A block without numbers locks nothing, so it never counts as valid.
    /// </summary>
    public async Task<bool> IsStillValidAsync(ITransaction transaction)
    {
        foreach (var ((prefix, year), (first, _)) in numbers)
            if (await transaction.TakeNumbersAsync(prefix, year, count: 0) != first)
                return false;
        var version = await transaction.OneAsync(StepStatements.ReadRegisterVersion.With(), row => row.Long(0));
        return numbers.Count > 0 && version == RegisterVersion && await Plan.IsStillValidAsync(transaction.ReadAsync);
    }
}
