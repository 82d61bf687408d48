using Procedures.Definitions;
using Procedures.Records;
using Procedures.Running;
using Procedures.Steps;
using static Procedures.Simulation.FailureSentences;

namespace Procedures.Simulation;

/// <summary>Compares the actual state with what a scenario expects.</summary>
public sealed partial class ScenarioRun
{
    private const string NoForm = "no form";

    private static readonly JsonSerializerOptions Strict = new(JsonSerializerDefaults.Web)
    {
        UnmappedMemberHandling = System.Text.Json.Serialization.JsonUnmappedMemberHandling.Disallow,
    };

    private void Check(ScenarioExpectation expected, string? step)
    {
        CheckRefusal(expected, step);
        CheckAnswer(expected, step);
        CheckWork(expected);
        CheckProgress(expected);
        CheckDeadlines(expected);
        CheckTime(expected);
        CheckPapers(expected);
        CheckRegister(expected);
        CheckRecords(expected);
        CheckMemberCounts(expected);
        CheckCompetence(expected);
        CheckSent(expected);
        if (expected.History is not { } history)
            return;
        var sentences = ActualValues.History(Current, Province.Organisations);
        foreach (var (index, text) in ReadList<string>(history).Index())
            if (!sentences.Any(sentence => sentence.Contains(text, StringComparison.OrdinalIgnoreCase)))
                Fail(
                    $"the history does not contain “{text}”: {string.Join(" | ", sentences)}",
                    $"Lịch sử hồ sơ không có câu “{text}”.",
                    new(["history", index])
                );
    }

    private static ImmutableArray<T> ReadList<T>(JsonElement element) =>
        element.ValueKind == JsonValueKind.Array
            ? [.. element.EnumerateArray().Select(item => item.Deserialize<T>(Strict)!)]
            : [element.Deserialize<T>(Strict)!];

    private void CheckRefusal(ScenarioExpectation expected, string? step)
    {
        if (expected.Refused is { ValueKind: not JsonValueKind.False } refused)
        {
            if (decision is not Refused { Refusal: { } refusal })
                Fail(
                    "it was accepted but should have been refused",
                    "Hệ thống chấp nhận việc mà kịch bản ghi là phải từ chối.",
                    new(["refused"])
                );
            else
            {
                if (refused.ValueKind != JsonValueKind.True)
                    foreach (var text in ReadList<string>(refused))
                        if (
                            refusal.Code != text
                            && !refusal
                                .Errors.Values.SelectMany(texts => texts)
                                .Append(refusal.Sentence)
                                .Any(sentence => sentence.Vi.Contains(text, StringComparison.OrdinalIgnoreCase))
                        )
                            FailRefusal(
                                $"the refusal does not say “{text}”: {Describe(refusal)}",
                                $"Lý do từ chối khác với kịch bản. {Names.Refused(step, refusal)}"
                            );
                if (expected.ErrorAt is { } path && !refusal.Errors.ContainsKey(path))
                    FailRefusal(
                        $"the refusal has no error at {path}: {Describe(refusal)}",
                        $"Chỗ bị báo lỗi khác với kịch bản. {Names.Refused(step, refusal)}"
                    );
            }
        }
    }

    private void CheckAnswer(ScenarioExpectation expected, string? step)
    {
        var answer = (decision as Accepted)?.Answer;
        if (expected.Outcome is { } outcome && decision is not Refused)
            compare.ExpectEqual(
                new(["outcome"], "the outcome", "Kết quả của bước") { NameOf = id => Names.Outcome(step, id) },
                outcome,
                answer?.Outcome
            );
        if (expected.Explains is { } explained && decision is not Refused)
            foreach (var (index, text) in ReadList<string>(explained).Index())
                if (answer?.Explanation?.Vi.Contains(text, StringComparison.OrdinalIgnoreCase) != true)
                    Fail(
                        $"the explanation does not contain “{text}”: {answer?.Explanation?.Vi}",
                        $"Lời giải thích kết quả không có câu “{text}”.",
                        new(["explains", index])
                    );
        if (expected.Opened is { } procedure && opened.All(@case => @case.State.Procedure != procedure))
            Fail($"no case of {procedure} was opened", "Hệ thống không tự mở hồ sơ như kịch bản ghi.", new(["opened"]));
        if (expected.LateEntry is { } late)
            compare.ExpectEqual(
                new(["lateEntry"], "on-time status of the backdated entry", "Nhập sau mà không bị tính trễ"),
                late,
                ActualValues.IsLateEntry(Current)
            );
        if (expected.Moves is { } moves)
            compare.ExpectSameSet(
                new(["moves"], "the list of moved deadlines", "Các hạn đổi theo lịch làm việc")
                {
                    IsConverted = true,
                    NameOf = Names.Move,
                },
                moves.Select(move => $"{move.Of} {move.From:yyyy-MM-dd} {move.To:yyyy-MM-dd}"),
                moved
                    .Where(move => moves.Any(expectedMove => expectedMove.Of == move.Of))
                    .Select(move => $"{move.Of} {move.From:yyyy-MM-dd} {move.To:yyyy-MM-dd}")
            );
    }

    private void CheckWork(ScenarioExpectation expected)
    {
        if (expected.WaitsAt is { } waits)
            compare.ExpectSameSet(
                new(["waitsAt"], "the current step", "Bước đang chờ") { NameOf = Names.Step },
                waits,
                Current
                    .State.WorkItems.Values.Select(item => item.Step)
                    .Concat(
                        Current
                            .State.Tokens.Values.Where(token =>
                                Current.Definition[token.Node] is { Holds: true } and not HumanStep
                                || token.Fault is not null
                            )
                            .Select(PositionOf)
                    )
            );
        foreach (
            var (step, outcomes) in expected.Offers ?? ImmutableSortedDictionary<string, ImmutableArray<string>>.Empty
        )
            compare.ExpectSameSet(
                new(["offers", step], $"the list of outcomes at {step}", $"Kết quả chọn được ở {Names.Step(step)}")
                {
                    NameOf = id => Names.Outcome(step, id),
                },
                outcomes,
                OfferOf(step, expected.OffersOn)?.Outcomes.Select(offered => offered.Outcome.Id) ?? []
            );
        foreach (var (step, fields) in expected.Form ?? ImmutableSortedDictionary<string, JsonElement>.Empty)
        foreach (var field in fields.EnumerateObject())
            compare.ExpectEqual(
                new(
                    ["form", step, field.Name],
                    $"{step}.{field.Name}",
                    $"Giá trị điền sẵn ở {Names.Field(step, field.Name)}"
                )
                {
                    IsConverted = true,
                    NameOf = value => value == NoForm ? "bước chưa mở" : Names.Option(step, field.Name, value),
                },
                Value.From(JsonSerializer.SerializeToElement(ResolveNames(field.Value))).Print(),
                OfferOf(step, null) is { } offer ? Value.GetValue(offer.Prefill, field.Name).Print() : NoForm
            );
        foreach (var (step, parts) in expected.Warns ?? ImmutableSortedDictionary<string, ImmutableArray<string>>.Empty)
            compare.ExpectSameSet(
                new(["warns", step], $"the list of warnings at {step}", $"Lưu ý ở {Names.Step(step)}"),
                parts,
                OfferOf(step, null)?.Warnings.Select(warning => parts.FirstOrDefault(warning.Vi.Contains, warning.Vi))
                    ?? []
            );
    }

    private void CheckProgress(ScenarioExpectation expected)
    {
        foreach (var (step, times) in expected.Visits ?? ImmutableSortedDictionary<string, int>.Empty)
            compare.ExpectEqual(
                new(["visits", step], $"the number of visits to {step}", $"Số lần qua {Names.Step(step)}"),
                times,
                Current.State.Visits.GetValueOrDefault(step)?.Count ?? 0
            );
        if (expected.State is { } state)
            compare.ExpectEqual(
                new(["state"], "the status", "Trạng thái hồ sơ") { NameOf = ScenarioNames.State },
                state,
                Current.State.Status.ToId()
            );
        if (expected.Result is { } result)
            compare.ExpectEqual(
                new(["result"], "the result", "Kết quả hồ sơ") { NameOf = Names.Result },
                result,
                Current.State.Outcome
            );
        foreach (var (index, rule) in (expected.RulesUsed ?? []).Index())
            if (!Current.State.RulesUsed.Any(used => used.StartsWith(rule + "@", StringComparison.Ordinal)))
                Fail(
                    $"the rule {rule} was not used: {string.Join(", ", Current.State.RulesUsed)}",
                    $"Hồ sơ không dùng quy định “{RuleName(rule)}”.",
                    new(["rulesUsed", index])
                );
    }

    private string RuleName(string id) => Province.Rules.TryAt(id, Province.Today, out var rule) ? rule.Vi : id;

    private Offer? OfferOf(string step, DateOnly? on)
    {
        if (Current.WorkItemOf(step) is not { } item)
            return null;
        var field = Current.Definition.Step(step).EventDate;
        JsonElement? typed =
            on is { } day && field is not null
                ? JsonSerializer.SerializeToElement(new JsonObject { [field] = day.ToIso() })
                : null;
        return Province.PreviewTask(Current, item.Id, SimulatedProvince.ActorOf(item.Assignees[0]), typed);
    }

    private void CheckDeadlines(ScenarioExpectation expected)
    {
        foreach (
            var (index, deadline) in expected.Deadline is { } deadlines
                ? ReadList<ExpectedDeadline>(deadlines).Index()
                : []
        )
        {
            var name = Names.Step(deadline.Of);
            var found = Current.DeadlineOf(deadline.Of)
                ?? Current
                    .Events.OfType<DeadlineChanged>()
                    .LastOrDefault(changed => changed.Deadline.Of == deadline.Of && changed.Deadline.Reminder is null)
                    ?.Deadline;
            if (found is null)
            {
                Fail(
                    $"there is no deadline for {deadline.Of}",
                    $"Hồ sơ không có hạn của {name}.",
                    new(["deadline", index])
                );
                continue;
            }
            if (deadline.Due is { } due)
                compare.ExpectEqual(
                    new(["deadline", index, "due"], $"the deadline for {deadline.Of}", $"Hạn của {name}"),
                    due,
                    found.Due
                );
            if (deadline.Statutory is { } statutory)
                compare.ExpectEqual(
                    new(
                        ["deadline", index, "statutory"],
                        $"the statutory flag of {deadline.Of}",
                        $"Hạn của {name} là hạn theo quy định"
                    ),
                    statutory,
                    found.Statutory
                );
            if (deadline.Start is { } start)
                compare.ExpectEqual(
                    new(
                        ["deadline", index, "start"],
                        $"the start of {deadline.Of}",
                        $"Ngày bắt đầu tính hạn của {name}"
                    ),
                    start,
                    found.Start
                );
            if (
                deadline.Explains is { } text
                && !found.Explanation.Vi.Contains(text, StringComparison.OrdinalIgnoreCase)
            )
                Fail(
                    $"the explanation of the deadline for {deadline.Of} does not contain “{text}”: "
                        + $"{found.Explanation.Vi}",
                    $"Cách tính hạn của {name}: {found.Explanation.Vi}; kịch bản ghi “{text}”.",
                    new(["deadline", index, "explains"], JsonSerializer.SerializeToElement(found.Explanation.Vi))
                );
        }
        foreach (var (index, id) in (expected.NoDeadline ?? []).Index())
            if (Current.DeadlineOf(id) is { } open)
                Fail(
                    $"the deadline for {id} is still open ({open.Due:yyyy-MM-dd})",
                    $"Hạn của {Names.Step(id)} vẫn còn, đến {ScenarioNames.Value(open.Due)}.",
                    new(["noDeadline", index])
                );
    }

    private void CheckTime(ScenarioExpectation expected)
    {
        if (expected.Late is { } late)
        {
            var lateDays = Current.Events.OfType<DeadlineEnded>().LastOrDefault(ended => ended.Of == late.Of)?.LateDays;
            ImmutableArray<object> path = lateDays is null ? ["late"] : ["late", "workingDays"];
            compare.ExpectEqual(
                new(
                    path,
                    $"the number of working days overdue for {late.Of}",
                    $"Số ngày làm việc trễ của {Names.Step(late.Of)}"
                ),
                late.WorkingDays,
                lateDays
            );
        }
        foreach (var (index, mail) in (expected.Mails ?? []).Index())
            if (!SentMails.Any(sent => Matches(mail, sent)))
                Fail(
                    $"no email {mail.Of} {mail.Rung} on {mail.On:yyyy-MM-dd} to "
                        + $"{string.Join(", ", mail.To ?? [])}; sent: "
                        + $"{string.Join("; ", SentMails.Where(sent => mail.Of is null || sent.Of == mail.Of).Select(Describe))}",
                    $"Ngày {ScenarioNames.Value(mail.On)} không có thư như kịch bản ghi.",
                    new(["mails", index])
                );
        foreach (var (day, count) in expected.MailsOn ?? ImmutableSortedDictionary<string, int>.Empty)
        {
            var on = Dates.ParseIso(day);
            var found = SentMails.Where(mail => mail.On == on && mail.Rung is not null).ToArray();
            if (found.Length != count)
                Fail(
                    $"{Plural.Format(found.Length, "email")} on {day}, not {count}: "
                        + $"{string.Join("; ", found.Select(Describe))}",
                    $"Số thư nhắc ngày {ScenarioNames.Value(on)}: {found.Length}; kịch bản ghi {count}.",
                    new(["mailsOn", day], JsonSerializer.SerializeToElement(found.Length))
                );
        }
        foreach (var (step, days) in expected.WorkingDaysAt ?? ImmutableSortedDictionary<string, int>.Empty)
            compare.ExpectEqual(
                new(
                    ["workingDaysAt", step],
                    $"the number of working days at {step}",
                    $"Số ngày làm việc ở {Names.Step(step)}"
                ),
                days,
                Current.State.Visits.GetValueOrDefault(step) is { OpenedOn: { } from } visit
                    ? Province.Calendar.WorkingDaysBetween(from, visit.At.Day)
                    : null as int?
            );
    }

    private IEnumerable<SimulatedMail> SentMails => Province.Mails.Where(mail => mail.Case == Current);

    private bool Matches(ExpectedMail expected, SimulatedMail mail) =>
        mail.On == expected.On
        && (expected.Of is null || mail.Of == expected.Of)
        && (expected.Rung is null || mail.Rung == expected.Rung)
        && (
            expected.Subject is null
            || mail.Subject?.Vi.Contains(expected.Subject, StringComparison.OrdinalIgnoreCase) == true
        )
        && (
            expected.Says is null
            || (mail.Event as NoticeSent)?.Body.Vi.Contains(expected.Says, StringComparison.Ordinal) == true
        )
        && (
            expected.To is not { } posts
            || posts
                .Select(post => post == "helper" ? setting.Helper!.Value : HolderOfPost(post).Person!.Value)
                .ToHashSet()
                .SetEquals(mail.To.Select(to => to.Person))
        );

    private void CheckPapers(ScenarioExpectation expected)
    {
        foreach (
            var (index, paper) in expected.Document is { } papers ? ReadList<ExpectedDocument>(papers).Index() : []
        )
        {
            var found = Current.State.Papers.LastOrDefault(candidate =>
                candidate.Code == paper.Code && candidate.Lapsed == paper.Lapsed
            );
            if (found is null)
            {
                Fail(
                    $"there is no {(paper.Lapsed ? "lapsed " : "")}paper {paper.Code}",
                    $"Không có văn bản {Names.Paper(paper.Code)} như kịch bản ghi.",
                    new(["document", index])
                );
                continue;
            }
            if (paper.Number is { } given)
                compare.ExpectEqual(
                    new(
                        ["document", index, "number"],
                        $"the number of {paper.Code}",
                        $"Số của {Names.Paper(paper.Code)}"
                    ),
                    given,
                    found.Number
                );
            if (paper.Date is { } date)
                compare.ExpectEqual(
                    new(
                        ["document", index, "date"],
                        $"the date of {paper.Code}",
                        $"Ngày của {Names.Paper(paper.Code)}"
                    ),
                    date,
                    found.Date
                );
        }
        foreach (var (code, state) in expected.Dossier ?? ImmutableSortedDictionary<string, string>.Empty)
            compare.ExpectEqual(
                new(["dossier", code], $"the dossier item {code}", $"Tình trạng giấy tờ {Names.Paper(code)}")
                {
                    NameOf = id => DossierState.NameOf(id).Vi,
                },
                state,
                Current.State.Dossier.GetValueOrDefault(code)?.State
            );
    }

    private void CheckRegister(ScenarioExpectation expected)
    {
        if (expected.Register is { } register)
        {
            var row = Current.State.Subject.Person is { } person
                ? Province.Register.Member(person, Province.Today, Province.Now)
                : null;
            foreach (var property in register.EnumerateObject())
                compare.ExpectEqual(
                    new(
                        ["register", property.Name],
                        $"the register's {property.Name}",
                        $"Mục {ScenarioNames.RegisterField(property.Name)} của đảng viên"
                    )
                    {
                        IsConverted = property.Name is "cell" or "host",
                        NameOf = value => ActualValues.RegisteredName(property.Name, value, Province.Organisations),
                    },
                    property.Value.ValueKind == JsonValueKind.Null ? null
                        : property.Name is "cell" or "host" ? Place(property.Value.GetString()!)?.ToString()
                        : property.Value.ToString(),
                    row is null ? null : ActualValues.RegisterValue(row, property.Name)
                );
        }
    }

    private void CheckRecords(ScenarioExpectation expected)
    {
        foreach (var (index, record) in (expected.Records ?? []).Index())
        {
            var kind = Province.Rules.FindAnyKind(record.Record, Province.Today);
            var name = ScenarioNames.Record(kind, record.Record);
            var person = record.Of is { } of ? new PersonId(IdOf(of.TrimStart('@'))) : Current.State.Subject.Person;
            var actual = Province
                .Register.Records(record.Record, person, person is null ? subjectOrganisation : null)
                .LastOrDefault();
            if (record.None != actual is null)
                Fail(
                    $"the register has {(actual is null ? "no" : "a")} {record.Record}",
                    $"Mục {name} {(actual is null ? "chưa" : "đã")} được ghi vào sổ, khác với kịch bản.",
                    new(["records", index])
                );
            if (actual is null)
                continue;
            if (record.From is { } from)
                compare.ExpectEqual(
                    new(["records", index, "from"], $"the first day of {record.Record}", $"Ngày bắt đầu của {name}"),
                    from,
                    actual.From
                );
            if (record.To is { } to)
                compare.ExpectEqual(
                    new(["records", index, "to"], $"the last day of {record.Record}", $"Ngày cuối của {name}"),
                    to,
                    actual.To
                );
            if (record.Values is not { } values)
                continue;
            foreach (var value in values.EnumerateObject())
                compare.ExpectEqual(
                    new(
                        ["records", index, "values", value.Name],
                        $"{record.Record}.{value.Name}",
                        $"{ScenarioNames.RecordValue(kind, value.Name)} ở mục {name}"
                    )
                    {
                        IsConverted = true,
                        NameOf = GradeName,
                    },
                    Value.From(value.Value).Print(),
                    Value.GetValue(actual.Data, value.Name).Print()
                );
        }
    }

    private void CheckMemberCounts(ScenarioExpectation expected)
    {
        if (expected.Headcount is { } members)
            compare.ExpectEqual(
                new(["headcount"], "the headcount", "Số đảng viên của chi bộ"),
                members,
                Province
                    .Register.Roll(setting.Cell, Province.Today, Province.Now)
                    .Count(member => !member.TemporaryHere)
            );
        if (expected.Base is { } @base)
        {
            var found = Province.Evaluate(Current, run => run.Bodies.CellBase(@base.On, null));
            compare.ExpectEqual(
                new(
                    ["base", "size"],
                    $"the number of eligible voters on {@base.On:yyyy-MM-dd}",
                    "Số người được tính khi biểu quyết"
                ),
                @base.Size,
                found.Size
            );
            if (@base.Counts is { } counts)
                compare.ExpectEqual(
                    new(
                        ["base", "counts"],
                        "the subject's eligibility to vote",
                        "Người trong hồ sơ được tính khi biểu quyết"
                    ),
                    counts,
                    found.Counted.Any(member => member.Member == Current.State.Subject.Person)
                );
        }
    }

    private void CheckCompetence(ScenarioExpectation expected)
    {
        if (expected.Competence is not { } competence)
            return;
        var table = Province.Evaluate(Current, run => run.Competence.On(competence.On));
        compare.ExpectEqual(
            new(["competence", "case"], "the applicable competence rule", "Dòng của bảng thẩm quyền"),
            competence.Case,
            table.Case
        );
        if (competence.Proposer is { } proposer)
            compare.ExpectEqual(
                new(["competence", "proposer"], "the proposer", "Tổ chức đề nghị") { IsConverted = true },
                proposer.ValueKind == JsonValueKind.Null ? null : Place(proposer.GetString()!),
                table.Proposer
            );
        if (competence.Decider is { } decider)
            compare.ExpectEqual(
                new(["competence", "decider"], "the decider", "Tổ chức quyết định") { IsConverted = true },
                Place(decider),
                table.Decider
            );
        if (competence.Body is { } body)
            compare.ExpectEqual(
                new(["competence", "body"], "the body", "Tập thể quyết định")
                {
                    NameOf = id => Province.Organisations.Bodies.NameOf(id),
                },
                body,
                table.DeciderBody
            );
        if (competence.Needed is { } needed)
            compare.ExpectEqual(
                new(["competence", "needed"], "the number of votes needed", "Số phiếu cần có"),
                needed,
                Province
                    .Rules.GetValue(table.DeciderRule, competence.On)
                    .Threshold.Threshold.VotesNeeded(
                        Province.Organisations.Body(table.Decider, table.DeciderBody, competence.On).Length
                    )
            );
    }

    private string GradeName(string value)
    {
        var grades = Province
            .Rules.All.Select(rule => rule.Content)
            .OfType<Rules.GradesRule>()
            .SelectMany(rule => rule.Grades);
        return grades.FirstOrDefault(grade => grade.Id == value)?.Vi ?? ScenarioNames.Value(value);
    }
}
