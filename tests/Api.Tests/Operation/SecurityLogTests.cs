using System.Collections.Concurrent;
using System.Net;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Operation;

/// <summary>What the server's log says of refusals and faults, and what it leaves out.</summary>
public sealed class SecurityLogTests : IClassFixture<SecurityLogTests.LoggingHost>
{
    private const string Detail = "a detail for the operator";

    private readonly LoggingHost host;

    public SecurityLogTests(LoggingHost host)
    {
        this.host = host;
        host.AdvanceTime(TimeSpan.FromMinutes(1));
        host.Lines.Clear();
    }

    private string[] Refusals => [.. host.Lines.Where(line => line.StartsWith("Refused", StringComparison.Ordinal))];

    [Fact]
    public async Task A_missing_right_is_logged_with_the_route_and_the_sign_in_but_no_name()
    {
        var program = await host.ApiClientAsync(host.Secretary);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);

        await program.GetAsync("/api/users/17?q=Nguyet%0Aforged").ProblemAsync(403, "not-allowed");
        await browser.Client.GetAsync("/administration/posts");

        Refusals.Length.ShouldBe(2);
        Refusals.ShouldAllBe(line => line.StartsWith("Refused (no right): GET ", StringComparison.Ordinal));
        Refusals[0].ShouldMatch(@"/api/users/\{person[^}]*\}, sign-in \d+$");
        var log = string.Join(' ', host.Lines);
        log.ShouldNotContain("Nguyet");
        log.ShouldNotContain(host.Secretary);
    }

    [Fact]
    public async Task Too_many_tries_and_a_forged_form_are_logged_without_the_password()
    {
        var user = host.UserWith("clerk");
        var browser = await PortalSession.SignInAsync(host, user);
        for (var guess = 0; guess <= SignInThrottle.MaxFromOnePlace; guess++)
            await host.TrySignInAsync(user, "a guessed password");
        using var form = new FormUrlEncodedContent([new("_handler", "end-session")]);

        await browser.Client.PostAsync("/account", form);

        Refusals
            .Select(line => line.Split(':')[0])
            .ShouldBe(["Refused (too many tries)", "Refused (old or forged form)"]);
        string.Join(' ', host.Lines).ShouldNotContain("guessed");
    }

    [Fact]
    public async Task Refused_requests_cannot_fill_the_log()
    {
        var program = await host.ApiClientAsync(host.Secretary);

        for (var request = 0; request < RefusalLog.MaxPerMinute + 10; request++)
            await program.GetAsync("/api/users");

        Refusals.Length.ShouldBe(RefusalLog.MaxPerMinute);
        host.Lines.Count(line => line.Contains("The rest are not logged", StringComparison.Ordinal)).ShouldBe(1);
    }

    [Fact]
    public async Task An_unexpected_fault_is_logged_and_the_answer_has_no_detail()
    {
        var program = await host.ApiClientAsync(host.Secretary);
        var browser = await PortalSession.SignInAsync(host, host.Secretary);

        host.FailsOn = "work_item_assignees";
        HttpResponseMessage[] answers =
        [
            await program.GetAsync("/api/work-items"),
            await browser.Client.GetAsync("/work"),
        ];
        host.FailsOn = null;

        foreach (var answer in answers)
        {
            answer.StatusCode.ShouldBe(HttpStatusCode.InternalServerError);
            var text = await answer.Content.ReadAsStringAsync();
            text.ShouldNotContain(Detail);
            text.ShouldNotContain("Exception");
        }
        host.Lines.ShouldContain(line => line.Contains(Detail, StringComparison.Ordinal));
    }

    public sealed class LoggingHost : AccountsHost
    {
        public ConcurrentQueue<string> Lines { get; } = [];

        /// <summary>A statement with this text fails.</summary>
        public string? FailsOn { get; set; }

        protected override void AddServices(IServiceCollection services)
        {
            base.AddServices(services);
            var watch = new Watch(this);
            services.AddSingleton<ICommandWatch>(watch);
            services.AddSingleton<ILoggerProvider>(watch);
            services.AddLogging(logging => logging.AddFilter<Watch>("Procedures", LogLevel.Information));
        }
    }

    private sealed class Watch(LoggingHost host) : ICommandWatch, ILoggerProvider, ILogger
    {
        public void Before(string sql)
        {
            if (host.FailsOn is { } text && sql.Contains(text, StringComparison.Ordinal))
                throw new InvalidOperationException(Detail);
        }

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => true;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => host.Lines.Enqueue(formatter(state, exception) + exception?.Message);

        public void Dispose() { }
    }
}
