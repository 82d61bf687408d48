using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Reminders.Timers;

/// <summary>Moves the demo clock. Responds once everything that fell due has run.</summary>
internal static partial class ClockEndpoints
{
    public sealed record ClockRequest(string? Advance, string? To);

    public sealed record Ran(int Deadlines, int Reminders, int Opened, int Rerouted, int Mails);

    public sealed record ClockAnswer(DateTimeOffset Now, Ran Ran);

    /// <summary>The hour that is used when a request gives only a day: the start of office hours.</summary>
    private const int MorningHour = 8;
    private const int MaxYears = 30;

    public static void MapClock(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/api/simulation/clock", Move)
            .Describe("MoveClock", "Move the demo clock forward")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Demo");

    private static async Task<Results<Ok<ClockAnswer>, ProblemHttpResult>> Move(
        ClockRequest request,
        Caller caller,
        DemoMode demo,
        CaseClock clock,
        [FromServices] IClockAdvance advance
    )
    {
        if (!demo.On || !clock.IsMovable)
            return caller.Refuse(Refusals.NotFound);
        // read the clock once: it keeps running, and "today" must mean this exact moment
        var now = clock.Now;
        var field = request.To is null ? "advance" : "to";
        ProblemHttpResult Refuse(string code, string vi, string en) =>
            caller.Refuse(Refusal.ForField(field, code, new(vi, en)));
        if (ParseTarget(request.Advance, request.To, now) is not { } to)
            return Refuse(
                "invalid",
                "Đề nghị ghi khoảng thời gian như P3D, P1M hoặc ngày như 2027-01-05.",
                "Enter a duration such as P3D or P1M, or a date such as 2027-01-05."
            );
        if (to < now)
            return Refuse(
                "clock-goes-forward",
                "Đồng hồ chỉ đi tới, không quay lại.",
                "The clock can only move forward."
            );
        if (to.Day > clock.Today.AddYears(MaxYears))
            return Refuse(
                "invalid",
                $"Ngày quá xa. Mỗi lần tối đa {MaxYears} năm.",
                $"That date is too far ahead. You can advance up to {MaxYears} years at a time."
            );
        var run = await advance.MoveToAsync(to, caller.Aborted);
        return TypedResults.Ok(
            new ClockAnswer(
                run.Now.InVietnam,
                new Ran(run.Deadlines, run.Reminders, run.Opened, run.Rerouted, run.Mails)
            )
        );
    }

    /// <summary>Parses the target time: a duration ("P31D", or "P1Y2M3DT4H5M" with calendar months), a day (its morning) or a time.</summary>
    internal static Instant? ParseTarget(string? advance, string? to, Instant now)
    {
        if (to is not null)
            return advance is null ? ParseTime(to, now) : null;
        return advance is null ? null : AddPeriod(advance, now);
    }

    private static Instant? ParseTime(string to, Instant now)
    {
        if (Dates.ParseIsoOrNull(to) is { } day)
        {
            var morning = Instant.StartOf(day) + TimeSpan.FromHours(MorningHour);
            return day == now.Day && morning < now ? now : morning;
        }
        if (
            DateTime.TryParse(to, CultureInfo.InvariantCulture, DateTimeStyles.None, out var local)
            && local.Kind == DateTimeKind.Unspecified
        )
            return Instant.From(new DateTimeOffset(local, Instant.VietnamOffset));
        return DateTimeOffset.TryParse(to, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? Instant.From(time)
            : null;
    }

    private static Instant? AddPeriod(string advance, Instant now)
    {
        if (Period().Match(advance) is not { Success: true } match || advance is "P" || advance.EndsWith('T'))
            return null;
        int Part(string name) =>
            int.TryParse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture, out var number) ? number : 0;
        if (
            Part("y") > MaxYears
            || Part("m") > 12 * MaxYears
            || Part("w") > 53 * MaxYears
            || Part("d") > 366 * MaxYears
            || Part("h") > 10_000
            || Part("min") > 1_000_000
        )
            return null;
        var target = now
            .InVietnam.AddMonths(12 * Part("y") + Part("m"))
            .AddDays(7 * Part("w") + Part("d"))
            .AddHours(Part("h"))
            .AddMinutes(Part("min"));
        return Instant.From(target);
    }

    [GeneratedRegex(
        @"^P(?:(?<y>[0-9]{1,4})Y)?(?:(?<m>[0-9]{1,4})M)?(?:(?<w>[0-9]{1,4})W)?(?:(?<d>[0-9]{1,5})D)?(?:T(?:(?<h>[0-9]{1,5})H)?(?:(?<min>[0-9]{1,7})M)?)?$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Period();
}
