# FixMyStreet's own client sends a report, or reads the updates of its reports. What it
# asks of its application and database stands here as plain values.
use strict;
use utf8;
use open qw(:std :utf8);

BEGIN { $INC{"$_.pm"} = 1 for qw(Utils FixMyStreet/Cobrand FixMyStreet/DB FixMyStreet/ImageMagick FixMyStreet/App/Model/PhotoSet) }
sub Utils::truncate_coordinate { $_[0] }
sub FixMyStreet::AUTOLOAD      { }
sub Plain::AUTOLOAD            { $Plain::AUTOLOAD =~ /(\w+)$/; $_[0]{$1} }
@FixMyStreet::DB::Result::Body::ISA = 'Plain';

use Open311;

my ( $what, $endpoint, $key ) = @ARGV;
my $client = Open311->new( endpoint => $endpoint, api_key => $key, extended_description => 0,
    fixmystreet_body => bless( {}, 'FixMyStreet::DB::Result::Body' ) );
if ( $what eq 'send' ) {
    my $problem = bless { id => 7, detail => '桥栏杆断了', name => 'Ann Example', latitude => 29.79, longitude => 120.44, used_map => 1,
        user => bless( {}, 'Plain' ), get_extra_fields => [] }, 'Plain';
    print $client->send_service_request( $problem, {}, $client->get_service_list->{service}[0]{service_code} ) || die $client->error;
} else {
    print "$_->{service_request_id} $_->{status} $_->{description}\n" for @{ $client->get_service_request_updates };
}
