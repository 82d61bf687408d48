using System.Collections.Concurrent;
using Microsoft.Extensions.Configuration;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Rules;

namespace Procedures.Tests;

/// <summary>What tests change in the services of the program.</summary>
internal static class TestServices
{
    private static readonly ConcurrentDictionary<(string Folder, string? Province), ShippedFiles> Shipped = [];

    /// <summary>Shares the repository's parsed rules and templates with the other hosts.</summary>
    public static IServiceCollection AddTestServices(
        this IServiceCollection services,
        IReadOnlyDictionary<string, string?> settings
    )
    {
        var folder = settings.GetValueOrDefault("Workflows") ?? Repository.Workflows;
        var province = settings.GetValueOrDefault("Province");
        // a test may change the files of any other folder
        if (folder == Repository.Workflows || QuietProcedures.IsAt(folder))
            services.AddSingleton(Shipped.GetOrAdd((folder, province), _ => new(folder, province)));
        // the port of a test's host is not known beforehand, so its links follow it as a demo's do
        if (!settings.ContainsKey(PublicAddress.Setting))
            services.AddSingleton(provider => new MailLinks(provider.GetRequiredService<IConfiguration>(), () =>
                provider.GetService<IListeningAddress>()?.First
            ));
        return services;
    }

    /// <summary>
    /// Removes the background work that wakes by itself every few seconds, and so would race the test.
    /// The test then calls <see cref="CampaignLauncher"/> or the senders, or moves the clock.
    /// </summary>
    public static void RemoveTickingWork(this IServiceCollection services)
    {
        Type?[] ticking = [typeof(LaunchService), typeof(DemoOutbox)];
        foreach (var service in services.Where(service => ticking.Contains(service.ImplementationType)).ToArray())
            services.Remove(service);
    }

    /// <summary>Nothing then happens unless the test asks for it.</summary>
    public static void RemoveBackgroundWork(this IServiceCollection services)
    {
        var background = services.Where(service =>
            service.ServiceType == typeof(IHostedService)
            && (
                service.ImplementationFactory is not null
                || typeof(BackgroundWork).IsAssignableFrom(service.ImplementationType)
            )
        );
        foreach (var service in background.ToArray())
            services.Remove(service);
    }
}
