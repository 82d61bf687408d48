using Procedures.Definitions;

namespace Procedures.Running;

/// <summary>Records which papers of the dossier were received and checked.</summary>
internal sealed class DossierTicks(Run run) : RunPart(run)
{
    /// <summary>Checks the lines themselves, regardless of what the step requires.</summary>
    internal void CheckLines(ImmutableSortedDictionary<string, DossierTick> lines, Errors errors)
    {
        foreach (var (code, tick) in lines)
        {
            if (Definition.DossierLine(code) is null)
                errors.Add(
                    $"dossier.{code}",
                    new($"Hồ sơ này không có mục “{code}”.", $"The dossier has no item “{code}”.")
                );
            if (tick.PaperDate > Today)
                errors.Add(
                    $"dossier.{code}",
                    new(
                        $"{code}: ngày của giấy {tick.PaperDate.Print()} ở sau hôm nay ({Today.Print()}).",
                        $"{code}: the date of the paper, {tick.PaperDate.Print()}, is in the future (today is "
                            + $"{Today.Print()})."
                    )
                );
        }
    }

    /// <summary>
    /// Returns the unrestricted papers that a finished step required, and that have been marked as missing since.
    /// </summary>
    /// <param name="ticks">the lines that are being changed now</param>
    internal IEnumerable<(string Code, Text Sentence)> GoneMissing(
        IValues values,
        IReadOnlyDictionary<string, DossierTick>? ticks = null
    ) =>
        from line in Definition.Dossier
        let known = State.Dossier.GetValueOrDefault(line.Code)
        where IsOrWasChecked(known) && (ticks?.GetValueOrDefault(line.Code)?.State ?? known.State) == DossierState.None
        where !line.Class.IsNeedToKnow() && WasRequired(line.Code) && line.When?.Holds(values) != false
        select (
            line.Code,
            new Text(
                $"“{line.Name.Vi}” đang được ghi là chưa có. Đề nghị bổ sung, rồi đánh dấu lại ở “Thành phần hồ sơ”.",
                $"“{line.Name.En}” is marked as missing. Add it to the dossier, and tick it again."
            )
        );

    private static bool IsOrWasChecked(DossierState? line) =>
        line is { State: DossierState.Checked } or { WasChecked: true };

    private bool WasRequired(string code) =>
        Definition.HumanSteps.Any(step =>
            State.Visits.GetValueOrDefault(step.Id) is { Lapsed: false } visit
            && step.Dossier.Any(line => line.Code == code && line.Outcomes.Contains(visit.Outcome))
        );

    internal Decision Tick(TickDossier tick)
    {
        RefuseUnless(
            Definition.DossierLine(tick.Code) is not null,
            Refusal.ForField(
                $"dossier.{tick.Code}",
                "unknown-line",
                new($"Hồ sơ này không có mục “{tick.Code}”.", $"The dossier has no item “{tick.Code}”.")
            )
        );
        RefuseUnless(
            tick.Tick.PaperDate is not { } date || date <= Today,
            Refusal.ForField(
                "paperDate",
                "invalid",
                new(
                    $"Ngày của giấy {tick.Tick.PaperDate.Print()} ở sau hôm nay ({Today.Print()}).",
                    $"The date of the paper, {tick.Tick.PaperDate.Print()}, is in the future (today is "
                        + $"{Today.Print()})."
                )
            )
        );
        TickLine(tick.Code, tick.Tick);
        return Accept(Nothing);
    }

    internal Decision Tick(TickPapers papers)
    {
        var errors = new Errors([]);
        CheckLines(papers.Lines, errors);
        RefuseOn(errors);
        foreach (var (code, tick) in papers.Lines)
            TickLine(code, tick);
        return Accept(Nothing);
    }

    /// <param name="isPrinted">a step has just printed the paper, so it counts although nobody checked it</param>
    internal void TickLine(string code, DossierTick tick, bool isPrinted = false)
    {
        var known = State.Dossier.GetValueOrDefault(code);
        var line = new DossierState(
            tick.State,
            tick.PaperDate,
            tick.ValidUntil,
            tick.KeptAt.TrimOrNull(),
            tick.State == DossierState.Checked && !isPrinted ? By.Person : null,
            tick.Scan ?? known?.Scan
        )
        {
            WasChecked = tick.State != DossierState.Checked && IsOrWasChecked(known),
        };
        if (known != line)
            Emit(new DossierTicked(code, line));
    }
}
