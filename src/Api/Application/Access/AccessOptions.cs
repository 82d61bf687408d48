namespace Procedures.Api.Application.Access;

/// <summary>The settings under "Access".</summary>
public sealed class AccessOptions
{
    /// <summary>A browser's session ends this long after its last request.</summary>
    public int IdleMinutes { get; set; } = 8 * 60;

    /// <summary>A browser's session ends this long after the sign-in, however much it is used.</summary>
    public int SessionHours { get; set; } = 24;

    /// <summary>
    /// A session on its owner's own device ends this long after its last request. The default allows for one missed monthly meeting and a
    /// late one. 0: nobody can mark a device, or sign in without a password.
    /// </summary>
    public int OwnDeviceDays { get; set; } = 75;

    /// <summary>People may add passkeys and sign in with them.</summary>
    public bool Passkeys { get; set; } = true;

    /// <summary>Administration, approvals and restricted content need a second factor. In a demo, the default is false.</summary>
    public bool RequireSecondFactor { get; set; } = true;

    internal static void Register(IServiceCollection services, IConfiguration configuration) =>
        services
            .AddOptions<AccessOptions>()
            .Configure(options => options.RequireSecondFactor = !configuration.GetValue("Demo:Enabled", false))
            .Bind(configuration.GetSection("Access"))
            .Validate(
                options => options.IdleMinutes >= 5,
                "Access:IdleMinutes: đề nghị ghi từ 5 trở lên.\nAccess:IdleMinutes: write 5 or more."
            )
            .Validate(
                options => options.SessionHours is >= 1 and <= 720,
                "Access:SessionHours: đề nghị ghi từ 1 đến 720.\nAccess:SessionHours: write 1 to 720."
            )
            .Validate(
                options => options.OwnDeviceDays is >= 0 and <= 90,
                "Access:OwnDeviceDays: đề nghị ghi từ 0 đến 90.\nAccess:OwnDeviceDays: write 0 to 90."
            )
            .ValidateOnStart();
}
