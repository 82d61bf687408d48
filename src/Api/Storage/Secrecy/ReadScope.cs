using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Secrecy;

/// <summary>
/// Whose eyes a read has. Every read of cases goes through it: his units and below, and the cases in which he has or had work. A class C case or step
/// does not exist for anybody outside its circle: not in lists, counts, search, deadlines or the outbox, not for administrators either.
/// </summary>
/// <param name="UnitPaths">ways of the organisations whose work he sees: "/1/12/"; "/" for the whole province</param>
public sealed record ReadScope(PersonId Person, ImmutableArray<string> UnitPaths, bool Administrator)
{
    /// <summary>For the host's own jobs, which show nothing to anybody.</summary>
    public static readonly ReadScope Clock = new(default, [OrganisationDirectory.Everywhere], Administrator: true) { IsHost = true };

    internal bool IsHost { get; init; }

    /// <summary>Posts that he held and holds no more. Work that came to him through one tells him nothing any longer, whatever he did in it.</summary>
    public ImmutableArray<(string Role, OrganisationId Organisation)> Lost { get; init; } = [];

    /// <summary>What only a circle may know is not there, even where he is in it: for lists that leave the house.</summary>
    public bool IsOpenOnly { get; init; }

    /// <summary>When he looks: whoever knows a case for a time knows it to the minute. Without it he knows none by a drawn circle.</summary>
    public Instant Now { get; init; }

    /// <summary>Where he holds an inspection post: the closed need-to-know cases of these organisations are his to read.</summary>
    public ImmutableArray<OrganisationId> Inspects { get; init; } = [];

    public static ReadScope Of(PersonId person, OrganisationDirectory directory, DateOnly today)
    {
        var posts = directory.PostsOf(person, today).ToArray();
        return new(person, [.. posts.Select(post => directory.ReachAt(post.Organisation, today)).Distinct()], posts.Any(post => post.Role == Roles.Administrator))
        {
            Lost = LostBy(person, directory, today), Now = EndOf(today), Inspects = [.. posts.Where(post => directory.Roles.IsInspection(post.Role)).Select(post => post.Organisation).Distinct()],
        };
    }

    /// <summary>The last moment of a day, for who is asked about the day alone.</summary>
    public static Instant EndOf(DateOnly day) => new(Instant.StartOf(day.AddDays(1)).Milliseconds - 1);

    /// <summary>Whether a row of a circle is his.</summary>
    internal bool Is(Knower row) => row.KnowsAt(Now) && (row.Person is { } person ? person == Person && !Lost.Contains((row.Role, row.Organisation)) : Inspects.Contains(row.Organisation));

    public static ImmutableArray<(string Role, OrganisationId Organisation)> LostBy(PersonId person, OrganisationDirectory directory, DateOnly today)
    {
        var all = directory.AllPostsOf(person);
        return [.. all.Where(post => post.To < today && !all.Any(held => held.Covers(today) && (held.Role, held.Organisation) == (post.Role, post.Organisation))).Select(post => (post.Role, post.Organisation)).Distinct()];
    }

    /// <summary>Whether he may know of a step of this class in a case there.</summary>
    /// <param name="own">the highest class of his own work in the case; null when he has none</param>
    internal bool Knows(Confidentiality step, string unitPath, Confidentiality? own) =>
        IsHost || (step.IsNeedToKnow() ? own.IsNeedToKnow() : own is not null || Covers(unitPath));

    internal bool SeesEverywhere => UnitPaths.Contains(OrganisationDirectory.Everywhere);

    public bool Covers(string unitPath) => UnitPaths.Any(path => unitPath.StartsWith(path, StringComparison.Ordinal));
}

/// <summary>The gate: the only way from the tables of cases to a list.</summary>
internal static class Gate
{
    public static IQueryable<CaseRow> CasesVisibleTo(this ProceduresDb db, ReadScope scope)
    {
        if (scope.IsHost) return db.Cases;
        var (work, known) = (Work(db, scope).Select(row => row.CaseId), Known(db, scope));
        // who sees the whole province is not asked for the way, so that lists are read in their own order and stop where the page does
        var open = scope.SeesEverywhere ? _ => true : WithinAny<CaseRow>(scope.UnitPaths, row => row.UnitPath);
        Expression<Func<CaseRow, bool>> notSecret = row => row.Class < NeedToKnow.From;
        if (scope.IsOpenOnly) return db.Cases.Where(notSecret).Where(Either(open, row => work.Contains(row.Id)));
        Expression<Func<CaseRow, bool>> inCircle = row => work.Contains(row.Id) || known.Contains(row.Id);
        return db.Cases.Where(Either(Both(notSecret, open), inCircle));
    }

    /// <summary>The cases in whose circle the person is: those in which he has or had work, and where a circle is drawn those that he may know at the moment.</summary>
    public static IQueryable<CaseId> Circle(ProceduresDb db, ReadScope scope) => Work(db, scope).Select(row => row.CaseId).Concat(Known(db, scope));

    /// <summary>The cases that he may know by a drawn circle.</summary>
    private static IQueryable<CaseId> Known(ProceduresDb db, ReadScope scope)
    {
        var (person, now, inspected) = (scope.Person, scope.Now, scope.Inspects.ToArray());
        // a commission's post opens no case in which he is himself involved
        var rows = inspected.Length == 0 ? db.Circle.Where(row => row.Person == person)
            : db.Circle.Where(row => row.Person == person || (row.Person == null && inspected.Contains(row.Organisation) && !db.Circle.Any(one => one.CaseId == row.CaseId && one.Person == person && one.Part == Knower.Involved)));
        rows = rows.Where(row => row.Part != Knower.Involved && row.Since <= now && (row.Until == null || row.Until > now));
        foreach (var (role, organisation) in scope.Lost) rows = rows.Where(row => row.Person == null || row.Role != role || row.Organisation != organisation);
        return rows.Select(row => row.CaseId);
    }

    private static IQueryable<WorkItemAssigneeRow> Work(ProceduresDb db, ReadScope scope)
    {
        var rows = db.WorkItemAssignees.Where(row => row.Person == scope.Person);
        foreach (var (role, organisation) in scope.Lost) rows = rows.Where(row => row.Role != role || row.Organisation != organisation);
        return rows;
    }

    /// <summary>The cases of whose secret steps the person knows.</summary>
    public static IQueryable<CaseId> SecretCircle(ProceduresDb db, ReadScope scope) => scope.IsOpenOnly ? db.Cases.Where(_ => false).Select(row => row.Id) :
        Work(db, scope).Join(db.WorkItems, row => new { row.CaseId, row.Item }, item => new { item.CaseId, item.Item }, (row, item) => item).Where(item => item.Class >= NeedToKnow.From).Select(item => item.CaseId).Concat(Known(db, scope));

    /// <summary>Rows of units below any of these; the order of the column serves it.</summary>
    public static Expression<Func<T, bool>> WithinAny<T>(IEnumerable<string> paths, Expression<Func<T, string>> column)
    {
        Expression<Func<T, bool>>? any = null;
        foreach (var path in paths)
        {
            var within = Within(path, column);
            any = any is null ? within : Either(any, within);
        }
        return any ?? (_ => false);
    }

    /// <summary>A way ends in "/"; everything below it sorts from it up to the same with "0", the next character.</summary>
    public static Expression<Func<T, bool>> Within<T>(string path, Expression<Func<T, string>> column)
    {
        // no index by way for the whole province: it would be read from end to end
        if (path == OrganisationDirectory.Everywhere) return _ => true;
        var (first, end) = (path, string.Concat(path.AsSpan(0, path.Length - 1), "0"));
#pragma warning disable CA1309 // becomes SQL, where the column's collation compares byte by byte
        Expression<Func<string, bool>> range = text => string.Compare(text, first) >= 0 && string.Compare(text, end) < 0;
#pragma warning restore CA1309
        return Expression.Lambda<Func<T, bool>>(new Swap(range.Parameters[0], column.Body).Visit(range.Body), column.Parameters);
    }

    public static IQueryable<T> Matching<T>(this IQueryable<T> rows, string? query, Expression<Func<T, string>> column)
    {
        foreach (var pattern in SearchPatterns.Of(query))
        {
            Expression<Func<string, bool>> like = text => EF.Functions.Like(text, pattern, "\\");
            rows = rows.Where(Expression.Lambda<Func<T, bool>>(new Swap(like.Parameters[0], column.Body).Visit(like.Body), column.Parameters));
        }
        return rows;
    }

    private static Expression<Func<T, bool>> Either<T>(Expression<Func<T, bool>> a, Expression<Func<T, bool>> b) =>
        Expression.Lambda<Func<T, bool>>(Expression.OrElse(a.Body, new Swap(b.Parameters[0], a.Parameters[0]).Visit(b.Body)), a.Parameters);

    private static Expression<Func<T, bool>> Both<T>(Expression<Func<T, bool>> a, Expression<Func<T, bool>> b) =>
        Expression.Lambda<Func<T, bool>>(Expression.AndAlso(a.Body, new Swap(b.Parameters[0], a.Parameters[0]).Visit(b.Body)), a.Parameters);

    private sealed class Swap(Expression from, Expression to) : ExpressionVisitor
    {
        [return: NotNullIfNotNull(nameof(node))]
        public override Expression? Visit(Expression? node) => node == from ? to : base.Visit(node);
    }
}
