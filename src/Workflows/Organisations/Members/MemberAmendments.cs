using Procedures.Running;

namespace Procedures.Organisations;

/// <summary>Corrects mistakes in the register: a wrong death, end of membership or move, and an entry that should not exist.</summary>
public static class MemberAmendments
{
    private static readonly Refusal NothingToAmend = new(
        "nothing-to-undo",
        "Sổ không ghi việc này về đồng chí đó.",
        "No such event is recorded for this person."
    );

    private static readonly Refusal DecidedInCase = new(
        "decided-in-case",
        "Việc này ghi theo một hồ sơ. Đề nghị cấp trên mở lại hồ sơ đó để sửa.",
        "This was recorded by a case. Ask the level above to reopen that case."
    );

    /// <summary>The day of a person's last event of a kind; null: there is none.</summary>
    public static DateOnly? DayOf(MemberEvent @event, IReadOnlyList<MemberRow> history, Instant now)
    {
        var timeline = MemberTimeline.From(history, now);
        return @event switch
        {
            MemberEvent.End => LastEnd(timeline)?.Day,
            MemberEvent.Move => LastMove(timeline)?.Day,
            MemberEvent.Removal => RemovalOf(history, now)?.RecordedAt.Day,
        };
    }

    internal static MemberDecision Amend(AmendMember amend, MemberFacts facts)
    {
        if (string.IsNullOrWhiteSpace(amend.Reason))
            return Refuse("reason", Refusal.ReasonMissing.Sentence);
        return amend.Event switch
        {
            MemberEvent.End => AmendEnd(amend.From, facts),
            MemberEvent.Move => AmendMove(amend.From, facts),
            MemberEvent.Removal => UndoRemoval(facts),
        };
    }

    internal static MemberDecision Remove(RemoveMember remove, MemberRecord record, MemberFacts facts)
    {
        if (string.IsNullOrWhiteSpace(remove.Reason))
            return Refuse("reason", Refusal.ReasonMissing.Sentence);
        if (RemovalOf(facts.History, facts.Now) is not null)
            return MemberDecision.Refuse(MemberActs.Unchanged);
        if (facts.Directory.AllPostsOf(record.Id).Any(post => post.IsOpenAt(facts.Today)))
            return MemberDecision.Refuse(
                new(
                    "holds-posts",
                    "Mục này đang giữ chức danh. Đề nghị giữ mục này và bỏ mục kia, hoặc kết thúc chức danh trước.",
                    "This entry holds a post. Keep it and remove the other one, or end the post first."
                )
            );
        var kept = facts.SameAs;
        if (remove.SameAs is not null && (kept is null || kept.Id == record.Id || kept.State == MemberStates.Out))
            return Refuse(
                "sameAs",
                new(
                    "Đề nghị chọn mục được giữ lại của cùng người này.",
                    "Choose which of this person’s entries to keep."
                )
            );

        var before = MemberTimeline.From(facts.History, facts.Now);
        var after = before.Change(before.Stretches[0].From, known => known with { State = MemberStates.Out });
        var rows = after.RowsSince(before, facts.Now, facts.Cause);
        if (kept is null)
            return new(
                null,
                rows,
                [],
                new("Mục ghi nhầm; không tính vào ngày nào.", "Entered by mistake and excluded from all figures."),
                []
            );
        var cell = facts.Directory.NameOf(kept.Cell);
        Text detail = new(
            $"Cùng một người với {kept.Name}, sinh {kept.Born}, {cell}.",
            $"Duplicate of {kept.Name}, born {kept.Born}, {cell}."
        );
        Text warning = new(
            "Hồ sơ và các ghi nhận chuyển sang mục được giữ và không tách lại được. Mục này không còn được tính.",
            "Cases and records move to the entry you keep, and cannot be separated again. This entry is no "
                + "longer counted."
        );
        return new(null, rows, [], detail, [warning]);
    }

    private static MemberDecision AmendEnd(DateOnly? correctedDate, MemberFacts facts)
    {
        var before = MemberTimeline.From(facts.History, facts.Now);
        if (LastEnd(before) is not var (day, member, ended))
            return MemberDecision.Refuse(NothingToAmend);
        if (IsWrittenByCase(facts, day, row => row.Record.State == ended.State))
            return MemberDecision.Refuse(DecidedInCase);
        if (correctedDate == day)
            return MemberDecision.Refuse(MemberActs.Unchanged);

        var after = before.Change(day, record =>
            record with
            {
                State = member.State,
                ExitDecisionNo = member.ExitDecisionNo,
            }
        );
        var posts = PostsEndedBefore(day, member.Id, facts);
        var name = MemberStates.UnrestrictedLabelOf(ended.State);
        if (correctedDate is not { } date)
            return BuildDecision(before, after, ReopenPosts(posts, after, facts), DescribeUndo(name, day), facts);
        if (MemberActs.FaultOfEndDay(after, date, facts.Directory) is { } fault)
            return Refuse("from", fault);
        after = after.Change(date, record =>
            record with
            {
                State = ended.State,
                ExitDecisionNo = ended.ExitDecisionNo,
            }
        );
        return BuildDecision(
            before,
            after,
            [.. posts.Select(post => post.EndedBefore(date))],
            DescribeDateChange(name, day, date),
            facts
        );
    }

    private static MemberDecision AmendMove(DateOnly? correctedDate, MemberFacts facts)
    {
        var before = MemberTimeline.From(facts.History, facts.Now);
        if (LastMove(before) is not var (day, left, arrived))
            return MemberDecision.Refuse(NothingToAmend);
        if (IsWrittenByCase(facts, day, row => row.Cell == arrived.Cell))
            return MemberDecision.Refuse(DecidedInCase);
        if (correctedDate == day)
            return MemberDecision.Refuse(MemberActs.Unchanged);
        if (MemberActs.IsMerger(day, left, arrived, facts.Directory))
            return Refuse("from", TreeCheck.DescribeEnd(facts.Directory.Get(left.Cell)));

        var after = before.Change(day, record => record with { Cell = left.Cell });
        Position[] postsLeftBehind =
        [
            .. PostsEndedBefore(day, left.Id, facts)
                .Where(post => MemberActs.IsLeftBehind(post, left.Cell, arrived.Cell, day, facts.Directory)),
        ];
        var postsInNewCell = facts
            .Directory.AllPostsOf(left.Id)
            .Where(post => post.Organisation == arrived.Cell && post.Role != Roles.Administrator && post.IsOpenAt(day));
        var cell = facts.Directory.NameOf(arrived.Cell);
        var name = new Text($"Chuyển đến {cell}", $"Move to {cell}");
        if (correctedDate is not { } date)
            return BuildDecision(
                before,
                after,
                [
                    .. ReopenPosts(postsLeftBehind, after, facts),
                    .. postsInNewCell.Select(post => post.EndedBefore(day)),
                ],
                DescribeUndo(name, day),
                facts
            );
        var joinedPreviousCellOn = after
            .Changes(record => record.Cell)
            .Select(move => move.Day)
            .DefaultIfEmpty(after.Stretches[0].From)
            .Last();
        if (date <= joinedPreviousCellOn)
            return Refuse(
                "from",
                new(
                    $"Ngày chuyển phải sau {joinedPreviousCellOn.Print()}, ngày vào chi bộ trước.",
                    $"The move must be after {joinedPreviousCellOn.Print()}, when the member joined the previous cell."
                )
            );
        if (LastEnd(after) is { Day: var end } && date >= end)
            return Refuse(
                "from",
                new(
                    $"Ngày chuyển phải trước {end.Print()}, ngày ra khỏi danh sách.",
                    $"The move must be before {end.Print()}, when the member left the register."
                )
            );
        after = after.Change(date, record => record with { Cell = arrived.Cell });
        return BuildDecision(
            before,
            after,
            [.. postsLeftBehind.Select(post => post.EndedBefore(date))],
            DescribeDateChange(name, day, date),
            facts
        );
    }

    private static MemberDecision UndoRemoval(MemberFacts facts)
    {
        if (RemovalOf(facts.History, facts.Now) is not { } removal)
            return MemberDecision.Refuse(NothingToAmend);
        var before = MemberTimeline.From(facts.History, facts.Now);
        var after = MemberTimeline.From([.. facts.History.TakeWhile(row => row.Cause != removal.Cause)], facts.Now);
        return BuildDecision(
            before,
            after,
            [],
            new("Mục này được tính lại như trước khi bỏ.", "The entry is restored and counted again."),
            facts
        );
    }

    private static MemberDecision BuildDecision(
        MemberTimeline before,
        MemberTimeline after,
        ImmutableArray<Position> posts,
        Text detail,
        MemberFacts facts
    )
    {
        after = after.FollowingMergers(facts.Directory);
        if (after.FaultSince(before, facts.Directory) is { } fault)
            return Refuse("from", fault);
        var rows = after.RowsSince(before, facts.Now, facts.Cause);
        if (rows.IsEmpty)
            return MemberDecision.Refuse(MemberActs.Unchanged);
        var heldAgain = posts
            .Where(post => post.To is null)
            .Select(post => new Text(
                $"Giữ lại chức danh {facts.Directory.Roles.NameOf(post.Role).ToLowerInvariant()}.",
                $"The post of {facts.Directory.Roles.LabelOf(post.Role).En.ToLowerInvariant()} is restored."
            ));
        return new(null, rows, posts, detail, [.. heldAgain]);
    }

    internal static (DateOnly Day, MemberRecord Before, MemberRecord After)? LastEnd(MemberTimeline timeline) =>
        timeline.Changes(record => record.State).ToArray() is [.., var last] && MemberStates.HasEnded(last.After.State)
            ? last
            : null;

    private static (DateOnly Day, MemberRecord Before, MemberRecord After)? LastMove(MemberTimeline timeline) =>
        timeline.Changes(record => record.Cell).ToArray() is [.., var last] ? last : null;

    /// <summary>
    /// Returns the last row of a removal, or null. A removal leaves the person on no list on any day, and is not written by a case.
    /// </summary>
    private static MemberRow? RemovalOf(IReadOnlyList<MemberRow> history, Instant now)
    {
        var isOut = MemberTimeline.From(history, now).Stretches.All(period => period.Record.State == MemberStates.Out);
        var wasIn = history.Any(row => row.Record.State != MemberStates.Out);
        return isOut && wasIn && !IsWrittenByCase(history[^1]) ? history[^1] : null;
    }

    /// <summary>Checks whether a case wrote the first of the latest consecutive rows that give this value for the day.</summary>
    private static bool IsWrittenByCase(MemberFacts facts, DateOnly day, Func<MemberRow, bool> hasValue) =>
        facts.History.Where(row => row.Covers(day)).Reverse().TakeWhile(hasValue).LastOrDefault() is { } first
        && IsWrittenByCase(first);

    /// <summary>
    /// The cause of a row that a case wrote has the form "case/entry". See <see cref="MemberRow.CauseOf"/>.
    /// </summary>
    private static bool IsWrittenByCase(MemberRow row) => row.Cause.Contains('/', StringComparison.Ordinal);

    private static Position[] PostsEndedBefore(DateOnly day, PersonId person, MemberFacts facts) =>
        [.. facts.Directory.AllPostsOf(person).Where(post => post.To == day.AddDays(-1))];

    /// <summary>Reopens ended posts, except those that were given to somebody else in the meantime.</summary>
    private static ImmutableArray<Position> ReopenPosts(
        IEnumerable<Position> ended,
        MemberTimeline holder,
        MemberFacts facts
    ) =>
        [
            .. ended
                .Where(post => facts.Directory.Find(post.Organisation)?.Dissolved is null)
                .Where(post =>
                    !facts.Directory.AllPosts.Any(other =>
                        (other.Organisation, other.Role) == (post.Organisation, post.Role) && other.From > post.To
                    )
                )
                .Select(post => MemberPosts.Reopen(post, holder)),
        ];

    private static Text DescribeUndo(Text name, DateOnly day) =>
        new(
            $"Bỏ việc ghi nhầm “{name.Vi}” ngày {day.Print()}.",
            $"Undone: “{name.En}” on {day.Print()}, recorded by mistake."
        );

    private static Text DescribeDateChange(Text name, DateOnly oldDate, DateOnly newDate) =>
        Changes.Describe(name, new($"{oldDate.Print()}"), new($"{newDate.Print()}"));

    private static MemberDecision Refuse(string field, Text sentence) =>
        MemberDecision.Refuse(Refusal.ForField(field, "invalid", sentence));
}
