using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Shared.Exports;

namespace Procedures.Api.Application.Registration;

public static class MeetingsRegistration
{
    /// <summary>Registers the figures and the export of cell meetings.</summary>
    public static IServiceCollection AddMeetings(this IServiceCollection services) =>
        services.AddSingleton<MeetingFigures>().AddSingleton<IListExport, MeetingExport>();
}
