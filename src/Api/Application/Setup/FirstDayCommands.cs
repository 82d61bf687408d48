using Procedures.Api.Application.Access;
using Procedures.Api.Application.Timers;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.Setup;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Setup;

/// <summary>From which day on a procedure opens cases by itself, and how many it would open that morning.</summary>
/// <param name="FirstDay">null: it opens nothing by itself</param>
/// <param name="On">the day that is looked at</param>
/// <param name="Opens">how many cases it would open on the morning of <paramref name="On"/>, as the register stands now</param>
public sealed record FirstDayView(string Procedure, string Name, DateOnly? FirstDay, DateOnly On, int Opens);

/// <summary>What an office should look at before a procedure begins.</summary>
/// <param name="Assumed">the values in force that the procedure names and that nobody has confirmed</param>
public sealed record ProcedureAssumptions(string Id, Text Name, RuleValue[] Assumed);

/// <summary>Sets the first day of procedures.</summary>
public sealed class FirstDayCommands(
    IDatabase database,
    ReferenceDataCache register,
    CaseClock clock,
    FirstDayStore days,
    DailyOpenings openings,
    DefinitionStore definitions
)
{
    /// <summary>Null for a procedure that is not in force or opens nothing by itself.</summary>
    /// <param name="on">without it: its first day, else tomorrow</param>
    public async Task<FirstDayView?> LookAsync(string procedure, DateOnly? on, Language language)
    {
        if (register.Current.Definitions.Latest(procedure) is not { Start.OpensByItself: true } definition)
            return null;
        var first = (await days.AllAsync()).TryGetValue(procedure, out var day) ? day : (DateOnly?)null;
        var tomorrow = clock.Today.AddDays(1);
        var at = on ?? (first > tomorrow ? first.Value : tomorrow);
        return new FirstDayView(
            procedure,
            definition.Name.In(language),
            first,
            at,
            await openings.ForecastAsync(definition, at)
        );
    }

    public async Task<Refusal?> SetAsync(ActingUser by, string procedure, DateOnly? day)
    {
        if (!by.Administrator)
            return Refusal.NotAllowed;
        if (register.Current.Definitions.Latest(procedure) is not { Start.OpensByItself: true } definition)
            return Refusals.NotFound;
        if (day < clock.Today)
            return Refusal.At(
                "day",
                "invalid",
                new("Ngày này đã qua. Đề nghị chọn từ hôm nay trở đi.", "This day is past. Choose today or later.")
            );
        await database.RunAsync(
            async session =>
            {
                var number = await AuditLog.NextAsync(session);
                await session.CommitAsync([
                    FirstDayStore.Setting(procedure, day),
                    AuditLog.Adding(
                        number,
                        clock.Now,
                        by.Person,
                        by.Name,
                        "first-day-set",
                        new(First: day, Other: definition.Name.Vi)
                    ),
                ]);
                return number;
            },
            alone: true
        );
        return null;
    }

    public async Task<IReadOnlyList<ProcedureAssumptions>> AssumptionsAsync(DateOnly today)
    {
        var assumed = register
            .Current.Rules.All.Where(rule => rule.State == Confidence.Assumed && rule.CoversDay(today))
            .ToArray();
        var found = new List<ProcedureAssumptions>();
        foreach (var procedure in definitions.Published)
        {
            var drawing = await definitions.JsonAsync(procedure.VersionId) ?? "";
            var named = assumed.Where(rule => drawing.Contains($"\"{rule.Id}\"", StringComparison.Ordinal));
            found.Add(new(procedure.Id, procedure.Name, [.. named]));
        }
        return found;
    }
}
