using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Api.Storage.History;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>
/// Cases that are opened in one commit: what each of them has to know is read for all of them at once, and their numbers are counted here. A refused one uses no number.
/// </summary>
internal sealed class OpeningBlock
{
    private static readonly Statement SetNumber = new(
        "update case_numbers set last = $3 where prefix = $1 and year = $2",
        Column.Str,
        Column.Int,
        Column.Int
    );

    private readonly Func<string, int, Task<int>> free;
    private readonly Dictionary<string, CaseId> open = [];
    private readonly Dictionary<CaseId, byte[]> keys = [];
    private readonly Dictionary<(string Prefix, int Year), (int First, int Next)> numbers = [];
    private readonly Dictionary<PersonId, List<MemberRow>> histories = [];
    private readonly byte[] key;
    private IReadOnlyList<Call> calls = [];
    private readonly Preceding before;
    private (string Prefix, int Year)? taken;

    private OpeningBlock(
        Func<Query[], Task> read,
        OpeningPlan plan,
        Func<string, int, Task<int>> free,
        byte[] key,
        Instant now,
        Preceding before
    ) =>
        (Plan, Now, this.free, this.key, this.before, Ahead) = (
            plan,
            now,
            free,
            key,
            before,
            new FactsAhead(read, now, Facts, histories)
        );

    public OpeningPlan Plan { get; }

    /// <summary>When all of them are opened: in a list they stand together and by their numbers, whatever is decided beside them.</summary>
    public Instant Now { get; }

    /// <summary>What the blocks before it change and nobody can read yet; null: there are none.</summary>
    public Unwritten? Earlier => before.Unread;
    public long RegisterVersion { get; private set; }
    public Dictionary<FactKey, object?> Facts { get; } = [];

    /// <summary>What one of them had to ask for is read for all that come after him.</summary>
    public FactsAhead Ahead { get; }

    /// <summary>What it changes.</summary>
    public Unwritten Unwritten { get; } = new(new HashSet<string>());

    /// <summary>How many cases it opens.</summary>
    public int Count { get; private set; }
    public IReadOnlyDictionary<(string Prefix, int Year), (int First, int Next)> Numbers => numbers;

    /// <summary>Each has got his case, and nothing else has come of it.</summary>
    public bool IsPlain => Count == Plan.Size && Unwritten.IsOfCasesAlone;

    /// <param name="free">the next number of a year that nobody has</param>
    public static async Task<OpeningBlock> ReadAsync(
        Func<Query[], Task> read,
        Func<string, int, Task<int>> free,
        OpeningPlan plan,
        byte[] key,
        Instant now,
        Preceding before
    )
    {
        var block = new OpeningBlock(read, plan, free, key, now, before);
        await read([new Query(StepStatements.ReadRegisterVersion.With(), row => block.RegisterVersion = row.Long(0))]);
        foreach (
            var (fact, value) in await FactQueries.ReadAsync(
                read,
                [
                    .. plan
                        .Openings.Select(opening => opening.Subject.Person)
                        .OfType<PersonId>()
                        .Distinct()
                        .Select(person => new MemberFact(person, now.Day)),
                ],
                now,
                block.histories
            )
        )
            block.Facts[fact] = value;
        return block;
    }

    // One by one: a list of keys is looked up in a table that was empty when PostgreSQL made its plan by reading the whole of it.
    public Task AskWhoHasOneAsync(Func<Query[], Task> read, string procedure) =>
        Plan.Openings.Count == 0
            ? Task.CompletedTask
            : read([
                .. Plan.Openings.Select(opening => new Query(
                    (opening.Occasion is not null ? StepStatements.ReadOpening : StepStatements.ReadOpenSubject).With(
                        procedure,
                        KeyOf(opening)
                    ),
                    row => open[Convert.ToHexString(KeyOf(opening))] = row.Case(0)
                )),
            ]);

    /// <summary>By what the subject is told from all others; hashed once for each opening.</summary>
    public byte[] KeyOf(OpenCase opening) =>
        keys.TryGetValue(opening.Id, out var known)
            ? known
            : keys[opening.Id] = SubjectKeys.Of(opening.Subject, opening.Occasion, key);

    /// <summary>Who is decided about after that one.</summary>
    public IEnumerable<Asker> AskersAfter(OpenCase opening, OrganisationDirectory directory, DateOnly today) =>
        Plan
            .Openings.SkipWhile(otherOpening => !ReferenceEquals(otherOpening, opening))
            .Skip(1)
            .Select(next => Asker.Of(next, directory, today));

    /// <summary>The case that the subject has open: an earlier one, or one of this block.</summary>
    public CaseId? OtherThan(byte[] subjectKey) =>
        open.TryGetValue(Convert.ToHexString(subjectKey), out var other) ? other : null;

    public async Task<int> TakeNumberAsync(string prefix, int year)
    {
        taken = (prefix, year);
        if (!numbers.TryGetValue((prefix, year), out var number))
        {
            var first =
                before.Beside
                + (
                    before.Numbers?.TryGetValue((prefix, year), out var written) == true
                        ? written.Next
                        : await free(prefix, year)
                );
            numbers.Add((prefix, year), number = (first, first));
        }
        return number.Next;
    }

    public void Opened(OpenCase opening)
    {
        Count++;
        open[Convert.ToHexString(KeyOf(opening))] = opening.Id;
        if (taken is { } used)
            numbers[used] = (numbers[used].First, numbers[used].Next + 1);
    }

    /// <param name="calls">what is written beside the numbers</param>
    public OpeningBlock Decided(IEnumerable<Call> calls)
    {
        // the block waits for its commit, and needs nothing more of what it was decided by
        Plan.Forget();
        Facts.Clear();
        histories.Clear();
        keys.Clear();
        open.Clear();
        this.calls =
        [
            .. calls,
            .. numbers.Select(pair => SetNumber.With(pair.Key.Prefix, pair.Key.Year, pair.Value.Next - 1)),
        ];
        return this;
    }

    /// <summary>Hands over its rows, once: it is remembered until its commit has ended, and they need not be.</summary>
    public async Task WriteAsync(Func<IReadOnlyList<Call>, Task> write)
    {
        var all = calls;
        calls = [];
        await write(all);
        ValueList.GiveBack(all);
    }

    /// <summary>
    /// Whether nothing has changed of what was looked at when the block was decided; asked within the commit. Its numbers are held from now on, and with them whoever else opens cases of the procedure.
    /// </summary>
    public async Task<bool> StandsAsync(ITransaction session)
    {
        foreach (var ((prefix, year), (first, _)) in numbers)
            if (await session.TakeNumbersAsync(prefix, year, 0) != first)
                return false;
        long version = 0;
        await session.ReadAsync(new Query(StepStatements.ReadRegisterVersion.With(), row => version = row.Long(0)));
        return numbers.Count > 0 && version == RegisterVersion && await Plan.StandsAsync(session.ReadAsync);
    }
}
